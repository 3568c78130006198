package program

import (
	"crypto/sha256"
	"encoding/hex"
	"io"
	"os"
	"path/filepath"
	"runtime"
)

// Files returns the SHA-256 of the files that a command names, such as node.py, by their
// names there. dir is the folder in which the command runs. Words that name no file are
// left out, and so are programs of the system, such as python3.
func Files(dir string, command []string) map[string]string {
	sums := map[string]string{}
	for _, word := range command {
		path := word
		if !filepath.IsAbs(path) {
			path = filepath.Join(dir, word)
		}
		sum, err := sumOf(path)
		if err != nil && runtime.GOOS == "windows" {
			sum, err = sumOf(path + ".exe") // which ./node starts there
		}
		if err == nil {
			sums[word] = sum
		}
	}
	return sums
}

func sumOf(path string) (string, error) {
	info, err := os.Stat(path)
	if err == nil && !info.Mode().IsRegular() {
		err = os.ErrInvalid
	}
	if err != nil {
		return "", err
	}
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer f.Close()
	h := sha256.New()
	_, err = io.Copy(h, f)
	return hex.EncodeToString(h.Sum(nil)), err
}
