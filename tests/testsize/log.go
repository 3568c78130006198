package testsize

import (
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// logDir is relative to the module's root. CI creates it to learn how long each test takes, because
// the README's command has no -v and prints only the times of packages.
const logDir = ".ci/test-logs"

// runWithLog runs the tests. If logDir exists, it saves their verbose output there, and prints it only if
// a test fails.
func runWithLog(m *testing.M) int {
	name := logName()
	if name == "" || testing.Verbose() || flag.Lookup("test.run").Value.String() != "" { // not the README's command
		return m.Run()
	}
	log, err := os.Create(name)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer log.Close()
	set("test.v", "true")
	stdout := os.Stdout
	os.Stdout = log
	status := m.Run()
	os.Stdout = stdout
	if status != 0 {
		if _, err := io.Copy(stdout, io.NewSectionReader(log, 0, 1<<62)); err != nil {
			fmt.Fprintln(os.Stderr, err)
		}
	}
	return status
}

// logName returns the log file of the package in the working directory, or "" if logDir doesn't exist.
func logName() string {
	pkg, err := os.Getwd()
	if err != nil {
		return ""
	}
	for root := pkg; root != filepath.Dir(root); root = filepath.Dir(root) {
		if _, err := os.Stat(filepath.Join(root, logDir)); err == nil {
			name := "meshsim" + strings.TrimPrefix(pkg, root)
			return filepath.Join(root, logDir, strings.ReplaceAll(name, string(filepath.Separator), "."))
		}
	}
	return ""
}
