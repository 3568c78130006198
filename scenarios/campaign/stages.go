package campaign

import "sync"

// The stages of the work on a failure, in their order.
const (
	confirming    = "confirming the failure"
	findingFaults = "finding the faults that it needs"
	findingCause  = "finding the cause and a fix"
	reducing      = "shrinking"
	checking      = "checking the result"
)

// stages counts the runs of each stage for Campaign.OnStage. A nil *stages does nothing.
type stages struct {
	report func(stage string, runs int)

	mu    sync.Mutex
	stage string
	runs  int
}

func (c *Campaign) newStages() *stages {
	if c.OnStage == nil {
		return nil
	}
	return &stages{report: c.OnStage}
}

func (s *stages) begin(stage string) {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stage = stage
	s.runs = 0
	s.report(s.stage, s.runs)
}

func (s *stages) countRun() {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.runs++
	s.report(s.stage, s.runs)
}
