// Command surface prints the Go API that the user docs promise, or the exported names beyond it.
//
//	surface [-C DIR]               the documented names, with their types
//	surface [-C DIR] -why          the same, with the page or name that leads to each
//	surface [-C DIR] -rest         the other exported names of public packages, and who uses them
//	surface [-C DIR] -check FILE   fail if a line of FILE is no longer in the documented surface
//
// docs.go finds the names that the docs show, and closure.go those that a program can reach from them.
package main

import (
	"flag"
	"fmt"
	"log"
	"maps"
	"os"
	"slices"
	"strings"
)

func main() {
	dir := flag.String("C", ".", "root `folder` of the module")
	why := flag.Bool("why", false, "say why each name is documented")
	printsRest := flag.Bool("rest", false, "print the exported names that are not documented")
	check := flag.String("check", "", "compare with this `file`, an earlier output")
	flag.Parse()
	log.SetFlags(0)

	m := load(*dir)
	s := closure(m, readDocs(m))
	switch {
	case *printsRest:
		all := rest(m, s)
		for _, name := range slices.Sorted(maps.Keys(all)) {
			fmt.Printf("%s\t%s\n", name, all[name])
		}
	case *check != "":
		broken := brokenPromises(s, string(must(os.ReadFile(*check))))
		for _, line := range broken {
			fmt.Println("removed, changed or no longer documented:", line)
		}
		if len(broken) > 0 {
			os.Exit(1)
		}
	default:
		lines := s.lines()
		for _, line := range slices.Sorted(maps.Keys(lines)) {
			if *why {
				line += "\t" + lines[line]
			}
			fmt.Println(line)
		}
	}
}

// brokenPromises returns the lines of an earlier output that s lacks. New names are allowed.
func brokenPromises(s *surface, earlier string) []string {
	now := s.lines()
	var broken []string
	for line := range strings.Lines(earlier) {
		line = strings.TrimSpace(line)
		if _, ok := now[line]; !ok && line != "" && line[0] != '#' {
			broken = append(broken, line)
		}
	}
	return broken
}

func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}
