// Command probe does what its first argument names, and prints the outcome.
package main

import (
	"crypto/rand"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"time"
)

var starts int

// An initializer must be as confined as main.
func init() {
	if os.Args[1] == "early" {
		fmt.Println(os.WriteFile(os.Args[2], nil, 0o644))
	}
}

var probes = map[string]func(arg string){
	"early":  func(string) {},
	"write":  func(path string) { fmt.Println(os.WriteFile(path, nil, 0o644)) },
	"remove": func(path string) { fmt.Println(os.Remove(path)) },
	"spawn":  func(path string) { fmt.Println(exec.Command(os.Args[3], "write", path).Run()) },
	"execve": func(path string) { fmt.Println(syscall.Exec(os.Args[3], []string{"probe", "write", path}, nil)) },
	"dial":   func(network string) { fmt.Println(net.Dial(network, os.Args[3])) },
	"socket": func(string) { fmt.Println(syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)) },
	"echo":   func(text string) { fmt.Println(text) },
	"env":    func(name string) { fmt.Printf("%s=%q\n", name, os.Getenv(name)) },
	"cat":    func(path string) { fmt.Printf("%s\n", must(os.ReadFile(path))) },
	"copy":   func(string) { must(io.Copy(os.Stdout, os.Stdin)) },
	"exit":   func(string) { os.Exit(3) },
	"panic":  func(string) { panic("broken") },
	"source": func(host string) { must(must(net.Dial("tcp", host+":81")).Write(make([]byte, 100_000))) },
	"sink": func(string) {
		for l := must(net.Listen("tcp", ":81")); ; {
			fmt.Println(must(io.Copy(io.Discard, must(l.Accept()))), "bytes")
		}
	},
	"scatter": func(prefix string) {
		fmt.Println(os.Stat(prefix + rand.Text()))
	},
	"flood": func(string) {
		for line := strings.Repeat("x", 1<<16); ; {
			fmt.Println(line)
		}
	},
	"tick": func(string) {
		for range time.Tick(time.Millisecond) {
		}
	},
	"stubborn": func(string) {
		signals := make(chan os.Signal, 1)
		signal.Notify(signals, syscall.SIGTERM)
		for range signals {
			for i := 0; ; i++ {
				fmt.Println("ignored", i)
				time.Sleep(time.Second)
			}
		}
	},
	"count": func(label string) {
		starts++
		f := must(os.OpenFile("starts", os.O_WRONLY|os.O_CREATE|os.O_APPEND|os.O_SYNC, 0o644))
		must(f.WriteString("x"))
		must(0, must(os.Open(".")).Sync())
		fmt.Printf("%s memory=%d disk=%d\n", label, starts, must(f.Stat()).Size())
		time.Sleep(time.Hour)
	},
	"version":  func(string) { fmt.Println("probe is buggy") },
	"deadlock": deadlock,
}

func deadlock(string) {
	var mu sync.Mutex
	mu.Lock()
	fmt.Println("locking again")
	mu.Lock()
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func main() { probes[os.Args[1]](append(os.Args, "")[2]) }
