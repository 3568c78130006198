//go:build linux

package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"os"
	"syscall"
	"time"
)

func init() { probes["route"] = runRouter }

// packet is an advert if it has distances, and otherwise a greeting for the router To.
type packet struct {
	From, To  string
	Distances map[string]int
	Hops      int

	arrived time.Time
}

const unreachable = 16

// router is a distance-vector daemon, which greets every other router once a second.
type router struct {
	name               string
	conn               *net.UDPConn
	adverts, greetings map[string]packet // the recent ones, by sender
	next               map[string]string
}

// runRouter takes its neighbours from the remaining arguments.
func runRouter(string) {
	r := router{name: must(os.Hostname()), adverts: map[string]packet{}, greetings: map[string]packet{}}
	r.conn = must(net.ListenUDP("udp4", &net.UDPAddr{Port: 700}))
	must(r.conn.SyscallConn()).Control(func(fd uintptr) { must(0, syscall.SetsockoptInt(int(fd), syscall.IPPROTO_IP, syscall.IP_TTL, 1)) })
	for {
		distances := r.findRoutes()
		for _, neighbour := range os.Args[2:] {
			r.send(packet{From: r.name, Distances: distances}, neighbour)
		}
		for to, next := range r.next {
			r.send(packet{From: r.name, To: to}, next)
		}
		r.receiveFor(time.Second)
		stale := func(_ string, p packet) bool { return time.Since(p.arrived) > 3*time.Second }
		maps.DeleteFunc(r.adverts, stale)
		maps.DeleteFunc(r.greetings, stale)
		fmt.Println("@meshsim report heard", len(r.greetings))
		fmt.Println("@meshsim report hops_from_n0", r.greetings["n0"].Hops)
	}
}

func (r *router) findRoutes() map[string]int {
	distances := map[string]int{r.name: 0}
	r.next = map[string]string{}
	for neighbour, advert := range r.adverts {
		for to, distance := range advert.Distances {
			if best, known := distances[to]; distance < unreachable && (!known || distance+1 < best) {
				distances[to], r.next[to] = distance+1, neighbour
			}
		}
	}
	return distances
}

func (r *router) send(p packet, neighbour string) {
	p.Hops++
	must(r.conn.WriteTo(must(json.Marshal(p)), must(net.ResolveUDPAddr("udp4", neighbour+":700"))))
}

func (r *router) receiveFor(d time.Duration) {
	r.conn.SetReadDeadline(time.Now().Add(d))
	buffer := make([]byte, 1500)
	for {
		n, err := r.conn.Read(buffer)
		if err != nil {
			return
		}
		p := packet{arrived: time.Now()}
		must(0, json.Unmarshal(buffer[:n], &p))
		switch {
		case p.Distances != nil:
			r.adverts[p.From] = p
		case p.To == r.name:
			r.greetings[p.From] = p
		case os.Getenv("RELAY") != "off" && r.next[p.To] != "" && p.Hops < unreachable:
			r.send(p, r.next[p.To])
		}
	}
}
