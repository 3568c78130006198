package repo_test

import (
	"log"
	"os"
	"testing"
)

// TestMain changes to the module's root, so that the tests name files as the docs do.
func TestMain(m *testing.M) {
	if err := os.Chdir("../.."); err != nil {
		log.Fatal(err)
	}
	m.Run()
}
