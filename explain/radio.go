package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/internal/protocol/msgtype"
	"meshsim/internal/text/human"
	"meshsim/netmodel/radio"
	"meshsim/sim"
	"meshsim/trace"
)

// addRadioCauses repeats a run with radios, and adds to each step that is a loss on the channel
// the frames or limits that caused it.
func (p *RecordedRun) addRadioCauses(accounts []CausalChain) error {
	a, err := p.airLog()
	if a == nil || err != nil {
		return err
	}
	steps := map[uint64][]*Step{}
	for _, account := range accounts {
		for i := range account.Steps {
			if s := &account.Steps[i]; s.Seq != 0 {
				steps[s.Seq] = append(steps[s.Seq], s)
			}
		}
	}
	if len(steps) == 0 {
		return nil
	}
	return p.playUntilPanic(eventSink(func(e *trace.Event) {
		if a.Emit(e); steps[e.Seq] == nil || e.Kind != trace.EnvelopeDropped && e.Kind != trace.RadioMissed {
			return
		}
		if cause := a.cause(e); cause != "" {
			for _, s := range steps[e.Seq] {
				s.Because = append(a.faultsBehind(e), cause)
			}
		}
	}))
}

// cause completes "because of" for a loss that has just happened. It is "" if the channel is not the cause.
func (a *airLog) cause(e *trace.Event) string {
	switch e.Reason {
	case trace.Collision:
		if lost, other := a.endingAt(e.Node, e.T), a.other(e); lost != nil && other != nil {
			return a.frameText(other) + a.levelsText(lost, other, e.Peer) + a.sendersText(lost, other)
		}
	case trace.HalfDuplex:
		if lost, own := a.endingAt(e.Node, e.T), a.other(e); lost != nil && own != nil {
			return a.frameText(own) + a.sendersText(lost, own)
		}
	case trace.Cancelled:
		return a.cancelText(e)
	case trace.ChannelBusy:
		return a.busyText(e)
	}
	if a.mesh == nil || e.Layer == trace.Node {
		return ""
	}
	return a.limitText(e)
}

// cancelText names the frame for which a node cancels its own: a relay, or else an answer.
func (a *airLog) cancelText(e *trace.Event) string {
	const heard = "%s from %s, which %s has just heard (#%d)"
	if f := a.strongest(e.Node, func(f *frame) bool { return f.id == e.ID && f.end == e.T && !f.ack }); f != nil {
		return fmt.Sprintf(heard, "the same envelope", a.name(f.from), a.name(e.Node), f.seq)
	}
	answers := func(f *frame) bool { return f.end == e.T && (f.kind == msgtype.FloodAck || msgtype.IsAnswer(f.kind)) }
	if f := a.strongest(e.Node, answers); f != nil {
		return fmt.Sprintf(heard, "the answer to it, a "+f.kind, a.name(f.from), a.name(e.Node), f.seq)
	}
	return ""
}

// frameText names a frame by its sender, type and times.
func (a *airLog) frameText(f *frame) string {
	what := strings.TrimSpace(f.kind + " frame")
	if f.ack {
		what = "acknowledgement"
	}
	if f.to != sim.Everyone {
		what += " to " + a.name(f.to)
	}
	return fmt.Sprintf("%s's %s (#%d), on the air from %v to %v", a.name(f.from), what, f.seq, f.start, f.end)
}

func decibels[L ~int32](level L) string { return fmt.Sprintf("%.1f", float64(level)/1000) }

// levelsText compares the levels of two frames at a receiver, as far as they are known.
func (a *airLog) levelsText(lost, other *frame, at sim.NodeID) string {
	own, known := a.level(lost, at)
	level, otherKnown := a.level(other, at)
	if !known || !otherKnown {
		return ""
	}
	text := fmt.Sprintf("; at %s, the lost frame had %s dBm and the other %s dBm", a.name(at), decibels(own), decibels(level))
	switch {
	case a.mesh == nil:
		return text
	case radio.Level(own-level) >= a.mesh.Radio.Capture:
		return text + ", but the receiver had locked on to the earlier frame (radio.lock)"
	}
	return text + fmt.Sprintf(" (radio.capture requires a lead of %s dB)", decibels(a.mesh.Radio.Capture))
}

// sendersText says why carrier sense did not keep two frames apart.
func (a *airLog) sendersText(first, second *frame) string {
	if a.mesh == nil {
		return ""
	}
	if first.seq > second.seq {
		first, second = second, first
	}
	early, late := a.name(first.from), a.name(second.from)
	mutual := a.radioLink(second.from, first.from, second.commit) != nil
	switch hidden := a.hidden(first, second); {
	case hidden && !mutual:
		return fmt.Sprintf("; %s and %s can't hear each other (hidden terminals)", early, late)
	case hidden:
		return fmt.Sprintf("; %s can't hear %s, although %s hears %s", late, early, early, late)
	}
	text := fmt.Sprintf("; %s is in range of %s, but ", late, early)
	switch {
	case second.ack:
		return text + "acknowledgements are sent without sensing"
	case a.mesh.Radio.Access != radio.CSMA:
		return text + "radio.access does not sense the channel"
	case second.commit < first.start:
		return text + fmt.Sprintf("it sensed the channel %v before %s's frame began", first.start.Sub(second.commit), early)
	}
	return text + "a fault had cut their link"
}

func (a *airLog) busyText(e *trace.Event) string {
	if a.mesh == nil {
		return ""
	}
	text := human.PlainPlural(a.mesh.Radio.Senses, "busy sense", "busy senses") + " (radio.senses)"
	f := a.lastFrame(e.Node, func(f *frame) bool { return e.T < f.end })
	if f == nil {
		f = a.strongest(e.Node, func(f *frame) bool { return f.start <= e.T && e.T < f.end })
	}
	if f == nil {
		return text
	}
	return text + "; the last found " + a.frameText(f)
}

// limitText names the setting behind a loss, or is "". It requires a.mesh.
func (a *airLog) limitText(e *trace.Event) string {
	node, cfg := a.name(e.Node), a.mesh.Radio
	switch e.Reason {
	case trace.DutyCycle:
		var used time.Duration
		for _, f := range a.lastHour[e.Node] {
			used += max(0, f.end.Sub(max(f.start, e.T.Add(-time.Hour))))
		}
		allowed := time.Duration(float64(time.Hour) * float64(cfg.DutyCycle) / float64(sim.One))
		return fmt.Sprintf("radio.duty_cycle, which allows %v in any hour; %s has used %v, and the frame needs %v", allowed, node, human.Round(used), human.Round(cfg.AirTime(e.Size)))
	case trace.QueueFull:
		if l, linked := a.mesh.Find(e.Node, e.Peer); e.ByReceiver() || linked && !l.Radio {
			return ""
		}
		return fmt.Sprintf("radio.queue, which lets %s wait at %s; this one alone needs %v on the air", human.PlainPlural(cfg.Queue, "envelope", "envelopes"), node, human.Round(cfg.AirTime(e.Size)))
	case trace.Unheard:
		return a.rangeText(e)
	}
	return ""
}

// rangeText says whether distance or a fault left a frame without a receiver.
func (a *airLog) rangeText(e *trace.Event) string {
	committed := e.T
	if f := a.endingAt(e.Node, e.T); f != nil && e.Peer != sim.Everyone {
		committed = f.commit
	}
	var inRange []string
	for node := range a.names {
		if to := sim.NodeID(node); (e.Peer == sim.Everyone || e.Peer == to) && a.radioLink(e.Node, to, committed) != nil {
			inRange = append(inRange, a.name(to))
		}
	}
	switch {
	case inRange != nil:
		return fmt.Sprintf("faults: without them, %s would hear %s", human.List(inRange, mostNamed), a.name(e.Node))
	case e.Peer == sim.Everyone:
		return "the range: no radio hears " + a.name(e.Node)
	}
	return fmt.Sprintf("the range: %s does not hear %s", a.name(e.Peer), a.name(e.Node))
}

// frameSentence describes a radio_frame to a reader who follows its envelope.
func (s *eventFormatter) frameSentence(e *trace.Event) string {
	text := s.name(e.Node) + " puts it on the air"
	if e.Ack {
		text = s.name(e.Node) + " acknowledges it to " + s.name(e.Peer)
	} else if e.Peer != sim.Everyone {
		text += " for " + s.name(e.Peer)
	}
	text += fmt.Sprintf(": %d bytes, from %v to %v", e.Size, e.Start, e.Arrive)
	if e.Try > 0 && !e.Ack {
		text += fmt.Sprintf(", try %d", e.Try+1)
	}
	if e.Senses > 0 {
		text += ", after " + human.PlainPlural(int(e.Senses), "busy sense", "busy senses")
	}
	return text
}

// foldReceivers removes the transmissions of the frames in a list of events. It returns their
// levels in words instead, by the seq of the frame.
func (s *eventFormatter) foldReceivers(events []trace.Event) ([]trace.Event, map[uint64][]string) {
	var frame uint64
	levels := map[uint64][]string{}
	return where(events, func(e trace.Event) bool {
		if e.Kind == trace.RadioFrame {
			frame = e.Seq
		}
		folded := e.ByRadio() && e.Cause == frame
		if folded {
			levels[frame] = append(levels[frame], decibels(e.RSSI)+" dBm at "+s.name(e.Peer))
		}
		return !folded
	}), levels
}

// radioLoss describes a loss for one of the radio's own reasons, or is "".
func (s *eventFormatter) radioLoss(e *trace.Event) string {
	node, peer := s.name(e.Node), s.name(e.Peer)
	switch e.Reason {
	case trace.Collision:
		return fmt.Sprintf("lost on %s → %s: it collides with another frame", node, peer)
	case trace.HalfDuplex:
		return fmt.Sprintf("lost on %s → %s: %s is sending, so it can't receive", node, peer, peer)
	case trace.ChannelBusy:
		return node + " gives it up: the channel stays busy"
	case trace.DutyCycle:
		return node + " drops it: the frame would exceed the duty cycle"
	case trace.Cancelled:
		return node + " cancels its queued frame"
	case trace.Unheard:
		return "lost: no intended receiver hears " + node + "'s frame"
	case trace.QueueFull:
		if e.Peer == sim.Everyone {
			return "dropped: the radio queue of " + node + " is full"
		}
	}
	return ""
}

// missedSentence describes a radio_missed.
func (s *eventFormatter) missedSentence(e *trace.Event) string {
	what := "frame"
	if e.Ack {
		what = "acknowledgement"
	}
	return fmt.Sprintf("%s's %s does not reach %s (%s)", s.name(e.Node), what, s.name(e.Peer), e.Reason.Brief())
}

// onAir reports whether an event is a frame, or its failure. Both have the id of their envelope.
func onAir(e *trace.Event) bool { return e.Kind == trace.RadioFrame || e.Kind == trace.RadioMissed }

// ofPacket reports whether an event is a step in the life of a packet, on a wire or on the air.
func ofPacket(e *trace.Event) bool { return e.Kind.OfEnvelope() || onAir(e) }

// tries returns the frames, acknowledgements and failures of the unicast hop that ends in a drop.
// It returns nil if there was no retry.
func (w *eventRecorder) tries(drop *trace.Event) []trace.Event {
	hop := where(w.events, func(e trace.Event) bool {
		return onAir(&e) && e.Seq < drop.Seq && (e.Node == drop.Node && e.Peer == drop.Peer || e.Node == drop.Peer && e.Peer == drop.Node)
	})
	if drop.Peer < 0 || !slices.ContainsFunc(hop, func(e trace.Event) bool { return e.Kind == trace.RadioMissed }) {
		return nil
	}
	return hop
}

// frameSummary counts the frames of the recorded envelope, and their failures.
func (w *eventRecorder) frameSummary() []string {
	var frames, failed, lostAcks int
	var air time.Duration
	acks := map[uint64]bool{}
	for i := range w.events {
		switch e := &w.events[i]; {
		case e.Kind == trace.RadioFrame && e.Ack:
			acks[e.Seq] = true
		case e.Kind == trace.RadioFrame:
			frames, air = frames+1, air+e.Arrive.Sub(e.Start)
		case e.Kind == trace.RadioMissed && acks[e.Cause]:
			lostAcks++
		case e.Kind == trace.RadioMissed:
			failed++
		}
	}
	if frames == 0 {
		return nil
	}
	text := fmt.Sprintf("radios sent it in %s, with %v of air time", human.PlainPlural(frames, "frame", "frames"), human.Round(air))
	if failed > 0 {
		text += "; " + human.PlainPlural(failed, "try", "tries") + " failed"
	}
	if lostAcks > 0 {
		text += "; " + human.PlainPlural(lostAcks, "acknowledgement was", "acknowledgements were") + " lost"
	}
	return []string{text}
}
