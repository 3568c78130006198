package program

import (
	"errors"
	"fmt"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// Finding is the result of one check of a program.
type Finding struct {
	Name   string `json:"name"`
	OK     bool   `json:"ok"`
	Detail string `json:"detail"` // what is wrong
}

// Check asks a program every kind of question, twice, and says what it gets wrong. It
// needs a simulator no more than the program does: the mesh is a line a, b, c, d, and the
// program is b. print gets what it prints to stderr. A program that can't be started is
// an error, as is an interruption by stop.
func Check(command []string, dir string, app bool, stop func() bool, print func(node, line string)) ([]Finding, error) {
	var answers [2][]string
	var findings []Finding
	for round := range answers {
		x := newExaminer(command, dir, app, stop, print)
		if err := x.host.launch(); err != nil {
			return nil, fmt.Errorf("can't start %q: %v", command[0], err)
		}
		if err := x.examine(); err != nil {
			return nil, err
		}
		answers[round] = x.answers
		if round == 0 {
			findings = x.findings
		}
	}
	same := Finding{Name: "gives the same responses in a second run", OK: true}
	for i, first := range answers[0] {
		if second := answers[1][i]; first != second && same.OK {
			same.OK = false
			same.Detail = fmt.Sprintf("%s: first %s, then %s. Use the seed for randomness and the requests for time, and sort sets before iterating", examination[i].name, excerpt([]byte(first)), excerpt([]byte(second)))
		}
	}
	return append(findings, same), nil
}

// examiner asks one program the questions of the table.
type examiner struct {
	host     *Host
	now      clock.Time
	sent     int // envelopes so far
	last     *mesh.Envelope
	held     map[string]bool
	signal   mesh.Signal // of the envelopes that it delivers
	radio    bool        // the program has radiated or cancelled an envelope
	history  historyAudit
	findings []Finding
	answers  []string // one for each row of the table
}

func newExaminer(command []string, dir string, app bool, stop func() bool, print func(node, line string)) *examiner {
	x := &examiner{held: map[string]bool{}}
	names := []string{"a", "b", "c", "d"}
	epoch := time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)
	set := NewSet(Config{Names: names, Epoch: epoch, MaxHops: 8, Codec: mesh.NewCodec(names, epoch), Dir: dir, Stop: stop, Print: print})
	set.Add(1, Spec{Command: command, App: app, Peers: []Peer{{ID: "a"}, {ID: "c"}, {ID: "d"}}})
	x.host = set.Of(1)
	x.host.Seat(world.NodeEnv{
		Self: 1, Names: names, Neighbours: []sim.NodeID{0, 2}, Costs: []time.Duration{20 * time.Millisecond, 30 * time.Millisecond},
		Now: func() clock.Time { return x.now }, Draws: sim.Seed(1).Stream("node/b/draws"), Store: new(mesh.Store),
	})
	return x
}

// examine asks everything. After a wrong answer the program starts anew.
func (x *examiner) examine() error {
	h := x.host
	defer h.end()
	for i := range examination {
		row := &examination[i]
		if row.skip != nil && row.skip(x) {
			x.answers = append(x.answers, "")
			continue
		}
		x.now = x.now.Add(time.Second)
		var out mesh.Outbox
		a := row.ask(x, &out)
		if h.failed && len(out.Facts) > 0 && out.Facts[len(out.Facts)-1].Detail == "" {
			return ErrInterrupted
		}
		f := Finding{Name: row.name, OK: true}
		text := ""
		for _, fact := range out.Facts {
			if fact.Kind == trace.ProgramAnswer {
				text, f.Detail = fact.Detail, Readable(fact.Why)
			}
		}
		if f.Detail == "" && a != nil && row.want != nil {
			f.Detail = row.want(a)
		}
		f.OK = f.Detail == ""
		x.findings, x.answers = append(x.findings, f), append(x.answers, text)
		if h.failed {
			h.failed, h.ended = false, nil
			x.start(&mesh.Outbox{}, h.state, trace.LoseNothing)
		}
	}
	x.findings = append(x.findings, x.history.findings...)
	x.findings = append(x.findings, x.stop())
	if errors.Is(h.ended, ErrInterrupted) {
		return ErrInterrupted
	}
	return nil
}

// start begins a life with a state.
func (x *examiner) start(out *mesh.Outbox, state []byte, lose trace.StateLoss) *answer {
	h := x.host
	if h.asked > 0 {
		h.crash()
		x.history.process++
	}
	h.state = state
	return h.handle(x.now, &mesh.Input{Kind: mesh.Start, Tag: uint64(h.asked + 1), Lose: lose}, out, x.holds)
}

func (x *examiner) holds(id string) bool { return x.held[id] }

// patience is how long stop waits: more than a run, so that a slow machine changes nothing.
const patience = 5 * stopLimit

// stop checks that the program ends by itself.
func (x *examiner) stop() Finding {
	f := Finding{Name: "exits when the run ends", OK: true}
	x.host.settle()
	switch byItself := x.host.stop(patience); {
	case x.host.ended != nil:
		f.OK, f.Detail = false, Readable(x.host.ended.Error())
	case !byItself:
		f.OK, f.Detail = false, fmt.Sprintf("still running %v after the stop request; a run waits %v and then kills it", patience, stopLimit)
	}
	return f
}

// deliver asks about an envelope.
func (x *examiner) deliver(out *mesh.Outbox, typ string, to sim.NodeID, payload string, verified bool) *answer {
	p, err := mesh.ParseOpenPayload([]byte(payload), -1)
	if err != nil {
		panic(err) // the table is ours
	}
	x.sent++
	x.last = &mesh.Envelope{
		ID: mesh.NewID(sim.Seed(1).Stream("examination").Block(sim.Key{N: uint64(x.sent)}, 0, 0)), Type: typ,
		Origin: 0, Destination: to, Payload: p, Size: p.Size(), Hops: []sim.NodeID{1}, Created: x.now,
	}
	return x.again(out, verified)
}

// again delivers the last envelope once more.
func (x *examiner) again(out *mesh.Outbox, verified bool) *answer {
	h := x.host
	h.begin("deliver", x.now)
	h.addName("from", 0)
	h.question = fmt.Appendf(h.question, `,"verified":%t`, verified)
	h.addSignal(x.signal)
	h.addEnvelope(x.last)
	x.held[x.last.ID.String()] = true
	return x.note(h.ask(out, x.holds))
}

// note applies the timers and the history entries of an answer.
func (x *examiner) note(a *answer) *answer {
	if a != nil {
		x.host.timers.apply(a.Timers, x.host.mono, func(time.Duration, uint64) {})
		x.history.add(a.History)
		x.radio = x.radio || a.usesRadio()
	}
	return a
}

// tell passes on any other input.
func (x *examiner) tell(out *mesh.Outbox, in mesh.Input) *answer {
	return x.note(x.host.handle(x.now, &in, out, x.holds))
}
