package run

import (
	"fmt"
	"runtime"
	"sync"
	"weak"
)

// liveParts has a weak pointer to each list of parts that is still in use, by its text.
var liveParts sync.Map

// sharedParts returns the same pointer for equal lists, so that equal notices compare equal with ==.
func sharedParts(parts []Notice) *[]Notice {
	key := fmt.Sprintf("%#v", parts)
	own := weak.Make(&parts)
	for {
		stored, exists := liveParts.LoadOrStore(key, own)
		if !exists {
			runtime.AddCleanup(&parts, func(key string) { liveParts.CompareAndDelete(key, own) }, key)
			return &parts
		}
		if shared := stored.(weak.Pointer[[]Notice]).Value(); shared != nil {
			return shared
		}
		liveParts.CompareAndDelete(key, stored) // it was collected, and its cleanup hasn't run yet
	}
}
