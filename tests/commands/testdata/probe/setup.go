package main

import (
	"fmt"
	"os"
	"time"
)

func init() {
	// Like many real tools, keygen neither syncs its file nor overwrites one.
	probes["keygen"] = func(key string) {
		f := must(os.OpenFile("key", os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600))
		time.Sleep(time.Second)
		must(f.WriteString(key))
	}
	probes["usekey"] = func(label string) {
		fmt.Printf("%s has key %q\n", label, must(os.ReadFile("key")))
		time.Sleep(time.Hour)
	}
	probes["sleep"] = func(duration string) { time.Sleep(must(time.ParseDuration(duration))) }
}
