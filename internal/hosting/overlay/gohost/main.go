// Command gohost does the same as "meshsim go", without the cost of building meshsim.
//
//	go run ./internal/hosting/overlay/gohost test ./host/...
package main

import (
	"fmt"
	"os"

	"meshsim/internal/hosting/overlay"
)

func main() {
	status, err := overlay.Run(os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "gohost:", err)
		status = 2
	}
	os.Exit(status)
}
