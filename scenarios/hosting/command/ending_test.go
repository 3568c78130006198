package command

import (
	"testing"
	"time"

	"meshsim/scenarios/hosting/wire"
)

func TestClientSaysWhyItNeverSucceeded(t *testing.T) {
	c := Config{Client: &Client{Every: 8 * time.Second, Timeout: 3 * time.Second}}
	for want, replies := range map[string][]reply{
		`ended with status 1 after printing "refused"`: {{out("dialing\n"), errOut("refused\n\n"), exit(1)}, {out("again\n")}},
		`timed out after printing "dialing"`:           {{out("dialing")}},
	} {
		wantText(t, "unexercised", simulate(c, replies, nil).Unexercised(), want)
	}
}

func TestUnaskedExitsExcludeFaults(t *testing.T) {
	replies := []reply{{exit(1)}, {panics}, nil, {exit(0)}}
	count, last := simulate(Config{Restart: time.Second}, replies, faults{5: wire.Signal}).UnaskedExits()
	if count != 2 {
		t.Errorf("got %d exits, want 2", count)
	}
	wantText(t, "last exit", last, `status 2 after printing "panic: boom"`)
}
