package testcache

import (
	"os"
	"sync"
)

// paddedLogSize is far above the size of any test's log of inputs.
const paddedLogSize = 1 << 26

// Disable keeps the go command from caching the result of the running test. Outside a test, it does nothing.
//
// Go has no call for that, but it caches nothing if the test's log of inputs doesn't end in a newline. So Disable pads
// the log with zeros. Windows would not let it delete the open file.
var Disable = sync.OnceValue(func() error {
	log := commandLine.Lookup("test.testlogfile")
	if log == nil || log.Value.String() == "" {
		return nil
	}
	return os.Truncate(log.Value.String(), paddedLogSize)
})
