// Command probe does what its argument names.
package main

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"os/user"
	"runtime"
	"sync"
	"syscall"
	"time"
	"unsafe"
)

var hostname, _ = os.Hostname()

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func raise(s syscall.Signal) { must(0, must(os.FindProcess(os.Getpid())).Signal(s)) }

func main() { probes[os.Args[1]]() }

var probes = map[string]func(){
	"identity": func() {
		_, err := user.Lookup("nobody")
		os.Setenv("TMPDIR", "/data")
		fmt.Print(hostname, " ", *must(user.Current()), os.Environ(), " ", err, " ", must(os.Executable()), " ", os.TempDir())
	},
	"exit": func() {
		for range 10 {
			go os.WriteFile("late", nil, 0o600)
		}
		os.Exit(259)
	},
	"panic":  func() { go panic("boom"); select {} },
	"unlock": func() { new(sync.Mutex).Unlock() },
	"streams": func() {
		print("a")
		fmt.Fprint(must(os.OpenFile("/dev/stdout", os.O_WRONLY, 0)), "b")
		fmt.Fprint(must(os.Create("/dev/stderr")), "c")
		fmt.Fprint(must(os.Create("/dev/null")), "never")
		r, w, _ := os.Pipe()
		w.WriteString("d")
		w.Close()
		io.Copy(os.Stdout, r)
		os.Stderr.Close()
		print("e")
		select {}
	},
	"flood": func() {
		for {
			os.Stdout.Write(make([]byte, 17<<20))
		}
	},
	"subprocess": func() { fmt.Print(exec.Command("true").Run(), "; ", syscall.Exec("/bin/true", nil, nil)) },
	"signals": func() {
		signal.Ignore(syscall.SIGHUP)
		raise(syscall.SIGHUP)
		raise(syscall.SIGUSR1)
		c := make(chan os.Signal, 1)
		signal.Notify(c, os.Interrupt)
		raise(syscall.SIGINT)
		fmt.Print(<-c, signal.Ignored(syscall.SIGHUP))
		signal.Reset()
		raise(syscall.SIGINT)
	},
	"graceful": func() { // as in etcd
		runtime.LockOSThread()
		ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
		<-ctx.Done()
		stop()
		var action [32]uint64
		syscall.Syscall6(syscall.SYS_RT_SIGACTION, uintptr(syscall.SIGTERM), uintptr(unsafe.Pointer(&action)), 0, 8, 0, 0)
		fmt.Print("stopping")
		raise(syscall.SIGTERM)
	},
	"count": func() {
		f := must(os.OpenFile("etc/count", os.O_RDWR, 0))
		page := must(syscall.Mmap(int(f.Fd()), 0, 1, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED))
		page[0]++
		must(0, f.Sync())
		must(0, os.WriteFile("new"+string(page), []byte("other"), 0o600))
		must(0, os.WriteFile("old"+string(page), []byte("other"), 0o600))
		fmt.Printf("%s %s", must(os.ReadFile("name")), page)
		time.Sleep(time.Hour)
	},
	"source":  func() { must(must(net.Dial("tcp", "n1:81")).Write(make([]byte, 200_000))) },
	"sink":    func() { fmt.Print(must(io.Copy(io.Discard, must(must(net.Listen("tcp", ":81")).Accept())))) },
	"nothing": func() {},
}
