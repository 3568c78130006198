// Command command is the probe as an unmodified binary. Its argument lists the neighbours.
package main

import (
	"fmt"
	"os"
	"strings"

	"meshsim/tests/faultmatrix/internal/probe"
)

func main() {
	report := func(name string, value float64) { fmt.Println("@meshsim report", name, value) }
	panic(probe.Host(strings.Split(os.Args[1], ","), report))
}
