package rtt_test

import (
	"fmt"

	"meshsim/rtt"
)

// A session delivers each message once, although the network duplicates every segment.
func Example() {
	var out rtt.Outbox[string, string] // both sides share it here
	newSession := func(from, to string) *rtt.Session[string, string] {
		name := rtt.Name[string]{From: from, To: to, FromIncarnation: 1}
		return rtt.New(rtt.Default(), name, rtt.Chance{}, &out)
	}
	sessions := map[string]*rtt.Session[string, string]{
		"alice": newSession("alice", "bob"),
		"bob":   newSession("bob", "alice"),
	}

	const now = 0 // this network has no delay, so no deadline is reached
	for _, message := range []string{"hello", "goodbye"} {
		sessions["alice"].Offer(now, rtt.State, len(message), message)
	}
	for i := 0; i < len(out.Segments); i++ { // Take appends the replies
		segment := out.Segments[i]
		for range 2 {
			sessions[segment.Name.To].Take(now, &segment)
		}
	}

	for _, delivery := range out.Delivered {
		fmt.Println(delivery.Message)
	}
	// Output:
	// hello
	// goodbye
}
