// Command digest runs a scenario, and prints its verdict and digest. It has far fewer dependencies
// than the meshsim command, which matters because .ci/digests builds it for a second architecture.
package main

import (
	"fmt"
	"log"
	"os"

	"meshsim/scenarios"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: digest SCENARIO")
	}
	s, err := scenarios.Load(os.DirFS("."), os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	r, err := s.Run(scenarios.Options{})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("%s: %s  (seed %d, digest %s)\n", r.Scenario, r.Verdict, r.Seed, r.Digest)
}
