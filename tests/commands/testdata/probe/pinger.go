package main

import (
	"fmt"
	"net"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

func init() { probes["ping"] = runPinger }

// pinger is a daemon that floods a ping every second, as the manual's recipe for routing daemons asks.
type pinger struct {
	bug, name  string
	neighbours []string
	conn       *net.UDPConn
	heard      map[string]*atomic.Int64 // by peer, in Unix nanoseconds

	mu   sync.Mutex
	seen map[string]bool
}

// runPinger has the bug "none", "mute" or "deadlock". The remaining arguments are its reporter, its peers and its neighbours.
// The reporter "separate" follows the recipe, while "inline" reports from the daemon's own loop.
func runPinger(bug string) {
	reporter, peers, neighbours := os.Args[3], os.Args[4], os.Args[5:]
	p := &pinger{bug: bug, name: must(os.Hostname()), neighbours: neighbours, heard: map[string]*atomic.Int64{}, seen: map[string]bool{}}
	for peer := range strings.SplitSeq(peers, ",") {
		p.heard[peer] = new(atomic.Int64)
		p.heard[peer].Store(time.Now().UnixNano())
	}
	if reporter == "separate" {
		go func() {
			for ; ; time.Sleep(time.Second) {
				p.report()
			}
		}()
	}
	p.conn = must(net.ListenUDP("udp4", &net.UDPAddr{Port: 7000}))
	go p.receive()
	for ; ; time.Sleep(time.Second) {
		p.ping()
		if reporter == "inline" {
			p.report()
		}
	}
}

func (p *pinger) silence() (longest time.Duration) {
	for _, at := range p.heard {
		longest = max(longest, time.Since(time.Unix(0, at.Load())))
	}
	return longest
}

func (p *pinger) report() { fmt.Println("@meshsim report silence", p.silence().Seconds()) }

func (p *pinger) ping() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.send(fmt.Sprint(p.name, " ", time.Now().UnixNano()))
	if p.bug == "deadlock" && p.silence() > 5*time.Second {
		p.removePeer()
	}
}

// removePeer takes the lock that its caller holds.
func (p *pinger) removePeer() { p.lock() }

func (p *pinger) lock() { p.mu.Lock() }

func (p *pinger) receive() {
	buffer := make([]byte, 100)
	for {
		n, err := p.conn.Read(buffer)
		if err == nil {
			p.handle(string(buffer[:n]))
		}
	}
}

func (p *pinger) handle(ping string) {
	p.lock()
	defer p.mu.Unlock()
	from, _, _ := strings.Cut(ping, " ")
	if p.heard[from] == nil || p.seen[ping] {
		return
	}
	p.seen[ping] = true
	p.heard[from].Store(time.Now().UnixNano())
	if p.bug != "mute" {
		p.send(ping)
	}
}

// send ignores errors, which are normal during a fault.
func (p *pinger) send(ping string) {
	for _, neighbour := range p.neighbours {
		to, _ := net.ResolveUDPAddr("udp4", neighbour+":7000")
		p.conn.WriteToUDP([]byte(ping), to)
	}
}
