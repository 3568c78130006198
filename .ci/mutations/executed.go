package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/tools/cover"
)

// sourceLine is a line of a file, which is named by its full path.
type sourceLine struct {
	file string
	line int
}

// baseline records the digests of the drawn runs with the code as it is, and the lines of
// the packages that they execute. A mutation of any other line can't change a digest, so it
// need not be built.
func (b *benchmark) baseline(names []string) error {
	profile := filepath.Join(b.dir, "profile")
	if err := goTool("build", "-cover", "-coverpkg", judgePackage+",./"+strings.Join(names, ",./"), "-o", b.program(), judgePackage); err != nil {
		return err
	}
	digests, err := b.judge(0, 5*time.Minute, "digests", fmt.Sprint(drawnRuns))
	if err != nil {
		return err
	}
	if err := os.WriteFile(b.digests(), digests, 0o666); err != nil {
		return err
	}
	if err := goTool("tool", "covdata", "textfmt", "-i", b.dir, "-o", profile); err != nil {
		return err
	}
	files, err := cover.ParseProfiles(profile)
	b.executed = map[sourceLine]bool{}
	for _, f := range files {
		path := filepath.Join(b.root, strings.TrimPrefix(f.FileName, "meshsim/"))
		for _, block := range f.Blocks {
			for line := block.StartLine; line <= block.EndLine && block.Count > 0; line++ {
				b.executed[sourceLine{path, line}] = true
			}
		}
	}
	return err
}

func goTool(args ...string) error {
	if text, err := exec.Command("go", args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s%w", text, err)
	}
	return nil
}
