// Command tiny is a server that stores one value, and its client. It is an ordinary program that doesn't import meshsim.
//
//	tiny [-nosync] serve
//	tiny put HOST VALUE
//	tiny get HOST
package main

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"log"
	"net"
	"os"
	"os/signal"
	"strings"
	"sync"
	"syscall"
)

const (
	port     = "7000"
	maxValue = 64 // bytes; each write has this size, and fits into one sector
)

var noSync = flag.Bool("nosync", false, "a deliberate bug: reply before the value is durable")

func main() {
	log.SetFlags(0)
	flag.Parse()
	switch verb := flag.Arg(0); {
	case verb == "serve":
		serve()
	case verb == "put" && flag.NArg() == 3, verb == "get" && flag.NArg() == 2:
		request(flag.Arg(1), flag.Arg(2))
	default:
		log.Fatal("usage: tiny [-nosync] serve | put HOST VALUE | get HOST")
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// request sends a line with a new value, or an empty line, and prints the current value.
func request(host, value string) {
	conn, err := net.Dial("tcp", net.JoinHostPort(host, port))
	check(err)
	_, err = fmt.Fprintln(conn, value)
	check(err)
	reply, err := bufio.NewReader(conn).ReadString('\n')
	check(err)
	fmt.Print(reply)
}

func serve() {
	stop, cancel := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer cancel()
	r := openRegister()
	listener, err := net.Listen("tcp", ":"+port)
	check(err)
	log.Printf("serving %q", r.value)
	go func() {
		for {
			conn, err := listener.Accept()
			check(err)
			go r.handle(conn)
		}
	}()
	<-stop.Done()
	log.Print("stopping")
}

type register struct {
	mu    sync.Mutex
	file  *os.File
	value string
}

func openRegister() *register {
	file, err := os.OpenFile("value", os.O_RDWR|os.O_CREATE, 0o644)
	check(err)
	check(file.Sync()) // the previous process may have been killed between a write and its sync
	dir, err := os.Open(".")
	check(err)
	defer dir.Close()
	check(dir.Sync())
	stored, err := os.ReadFile("value")
	check(err)
	return &register{file: file, value: strings.TrimRight(string(stored), "\x00")}
}

func (r *register) handle(conn net.Conn) {
	defer conn.Close()
	line, err := bufio.NewReaderSize(conn, maxValue).ReadSlice('\n')
	if err != nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if value := strings.TrimSpace(string(line)); value != "" {
		r.store(value)
	}
	fmt.Fprintln(conn, r.value)
}

func (r *register) store(value string) {
	var padded [maxValue]byte
	copy(padded[:], value)
	_, err := r.file.WriteAt(padded[:], 0)
	check(err)
	if !*noSync {
		check(r.file.Sync())
	}
	r.value = value
}
