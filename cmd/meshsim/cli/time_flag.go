package cli

import (
	"time"

	"meshsim/scenarios/schema"
)

// timeFlag is a flag for a length of time. It takes Go's durations, and days as in a scenario.
type timeFlag time.Duration

func (f *timeFlag) Set(text string) error {
	t, err := time.ParseDuration(text)
	if err != nil {
		t, err = schema.ParseDuration(text)
	}
	*f = timeFlag(t)
	return err
}

// String returns "0" for no time, since help then shows no default.
func (f *timeFlag) String() string {
	if *f == 0 {
		return "0"
	}
	return time.Duration(*f).String()
}

func (*timeFlag) Type() string { return "duration" }
