package program

import (
	"crypto/sha256"
	"encoding/hex"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"sync"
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

// minCachedSize exempts scripts from the cache, since they can change twice within one tick of the file system's clock.
const minCachedSize = 1 << 20

// cache saves a search from hashing a binary in each run.
var cache = struct {
	sync.Mutex
	files map[string]hashedFile
}{files: map[string]hashedFile{}}

type hashedFile struct {
	info os.FileInfo
	sum  string
}

func sumOf(path string) (string, error) {
	info, err := os.Stat(path)
	if err == nil && !info.Mode().IsRegular() {
		err = os.ErrInvalid
	}
	if err != nil {
		return "", err
	}
	if info.Size() < minCachedSize {
		return readSum(path)
	}
	cache.Lock()
	defer cache.Unlock()
	old, ok := cache.files[path]
	if ok && os.SameFile(old.info, info) && old.info.Size() == info.Size() && old.info.ModTime().Equal(info.ModTime()) {
		return old.sum, nil
	}
	sum, err := readSum(path)
	if err == nil {
		cache.files[path] = hashedFile{info, sum}
	}
	return sum, err
}

func readSum(path string) (string, error) {
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer f.Close()
	h := sha256.New()
	_, err = io.Copy(h, f)
	return hex.EncodeToString(h.Sum(nil)), err
}
