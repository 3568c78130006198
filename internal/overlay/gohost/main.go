// Command gohost does the same as "meshsim go", without the cost of building meshsim.
//
//	go run ./internal/overlay/gohost test ./host/...
package main

import (
	"log"
	"os"

	"meshsim/internal/overlay"
)

func main() {
	cmd, err := overlay.Command(os.Args[1:])
	if err != nil {
		log.Fatal(err)
	}
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	if err := cmd.Run(); err != nil {
		log.Fatal(err)
	}
}
