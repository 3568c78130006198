// Package sample has a site for each kind of mutation.
package sample

import (
	"fmt"
	"time"

	"meshsim/clock"
)

const Start = 0

type peer struct {
	id    int
	tries uint8
}

type node struct {
	delay    time.Duration
	peer     *peer
	timer    uint64
	deadline clock.Time
	woken    []time.Duration
}

func (n *node) Wake(after time.Duration, _ uint64) { n.woken = append(n.woken, after) }

func (n *node) Tell(kind int, now clock.Time) {
	if kind == Start {
		n.replacePeer()
	}
	if now >= n.deadline {
		n.deadline = clock.Never
	}
	n.timer++
	n.Wake(n.delay, n.timer)
}

func (n *node) replacePeer() { n.peer = &peer{id: 7} }

func product(a, b int) int {
	a++
	b *= a
	return b
}

// Print restarts a node just when its deadline comes, and prints its state.
func Print() {
	n := &node{delay: 4 * time.Second, peer: &peer{1, 3}, timer: 5, deadline: 9}
	n.Tell(Start, 9)
	fmt.Println(*n.peer, n.timer, n.deadline == clock.Never, n.woken, product(2, 5))
}
