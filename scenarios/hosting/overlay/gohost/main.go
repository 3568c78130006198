// Command gohost does the same as "meshsim go", without the cost of building meshsim.
//
//	go run ./scenarios/hosting/overlay/gohost test ./host/...
package main

import (
	"fmt"
	"os"

	"meshsim/scenarios/hosting/overlay"
)

func main() {
	status, err := overlay.Run(os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "gohost:", err)
		status = 2
	}
	os.Exit(status)
}
