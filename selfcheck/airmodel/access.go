package airmodel

import (
	"fmt"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// begins returns when a radio starts to work on an envelope.
func (r *radio) begins(w *entry) interval {
	return interval{max(w.joins.from, r.free.from, w.resumes.from), max(w.joins.to, r.free.to, w.resumes.to)}
}

// spacingAfter returns the inter-frame spacing that follows a frame, or its acknowledgement.
func (c *channel) spacingAfter(f *frame) time.Duration {
	if f.Size > 18 {
		return c.spacing
	}
	return min(c.spacing, c.turnaround)
}

// afterPause returns when the pause ends that precedes the retry of a frame.
func (m *model) afterPause(r *radio, w *entry, f *frame) interval {
	if m.retryWindow == 0 {
		return r.free
	}
	air := f.Arrive.Sub(f.Start)
	earliest, window := r.free.from.Add(air), air*time.Duration(m.retryWindow<<min(f.Try, 3))
	if !w.keyed {
		return interval{earliest, earliest.Add(window - 1)}
	}
	return exactly(earliest + clock.Time(schema.Draw(r.retry.Draw(w.key, uint32(w.tries))).Below(uint64(window))))
}

// skips reports whether an envelope's back-offs are so short that its radio doesn't sense all through a frame.
func (m *model) skips(w *entry) bool {
	_, longest := m.backoff(w, 32)
	return m.senses == 0 && longest < m.frameTime(m.frame)/128
}

// afterSkip returns when a back-off begins, after a sense during at has found the channel busy until a time.
func (m *model) afterSkip(r *radio, w *entry, at interval, until clock.Time) interval {
	if !m.skips(w) {
		return at
	}
	_, longest := m.backoff(w, 32)
	exact := at.from == at.to
	for s := range m.around(r.node, at.from, at.from) { // an acknowledgement of this instant may follow the sense
		exact = exact && !(s.own() && s.frame.T == at.from)
	}
	if !exact {
		return interval{at.from, max(at.to, until.Add(-8*longest))}
	}
	return exactly(at.from.Add(max(0, until.Sub(at.from)/longest-8) * longest))
}

// besidesSlots returns the part of the wait after a number of busy senses that is not drawn.
func (c *channel) besidesSlots(senses int) time.Duration {
	switch {
	case c.access == "csma" && c.sensing > 0:
		return c.sensing
	case senses > 0:
		return c.turnaround
	}
	return 0
}

// backoff returns the shortest and the longest wait after a number of busy senses.
func (m *model) backoff(w *entry, senses int) (least, most time.Duration) {
	switch {
	case w.offset != 0 || w.window != 0:
		least, most = time.Duration(w.offset)*m.slot, time.Duration(w.offset+max(w.window, 1)-1)*m.slot
	case m.access == "csma":
		most = time.Duration(m.windowOf(w, senses)-1) * m.slot
	}
	return least + m.besidesSlots(senses), most + m.besidesSlots(senses)
}

// windowOf returns the slots of CSMA's window for an envelope's next try, after a number of busy senses.
func (m *model) windowOf(w *entry, senses int) int64 {
	window := min(m.window.Min<<min(senses, 32), m.window.Max)
	if w.retried {
		return max(window, min(m.window.Min<<min(w.tries-1, 32), m.maxRetryBackoff))
	}
	return window
}

// drawnBackoff is like backoff, but exact if the envelope's key is known.
func (m *model) drawnBackoff(r *radio, w *entry, senses int) (least, most time.Duration) {
	if least, most = m.backoff(w, senses); !w.keyed {
		return least, most
	}
	draw := schema.Draw(r.backoff.Block(w.key, uint32(w.tries), uint32(senses))[0])
	least += time.Duration(draw.Below(uint64((most-least)/m.slot)+1)) * m.slot
	return least, least
}

// busy returns the first and the last time at which the frames that keep a radio from sending
// during an interval do so. Both may lie outside the interval. ok is false if there are none.
func (m *model) busy(r *radio, during interval, before uint64) (all interval, ok bool) {
	all = interval{clock.Never, 0}
	for s := range m.around(r.node, during.from+1, during.to) {
		from := s.frame.Start
		if s.own() {
			from = s.frame.T
		}
		if s.frame.Seq < before && from <= during.to && (s.own() || m.access == "csma") {
			all, ok = interval{min(all.from, from), max(all.to, s.frame.Arrive-1)}, true
		}
	}
	return all, ok
}

// checkBackoff checks that a radio can sense the channel at the time of e, after finding it busy a
// number of times.
func (m *model) checkBackoff(r *radio, w *entry, e *trace.Event, senses int) *record.Finding {
	if !w.known {
		return nil
	}
	begins := r.begins(w)
	at := begins
	for n := 0; ; n++ {
		least, most := m.drawnBackoff(r, w, n)
		if at = (interval{at.from.Add(least), at.to.Add(most)}); n == senses {
			break
		}
		busy, ok := m.busy(r, at, e.Seq)
		if !ok || m.access != "csma" {
			return m.found(e, "U4", "backs off or senses wrongly: it counts %d busy senses, but back-off %d ends in %v … %v on an idle channel, %s", senses, n+1, at.from, at.to, m.basis(w, begins))
		}
		at = m.afterSkip(r, w, interval{max(at.from, busy.from), min(at.to, busy.to)}, busy.to+1)
	}
	if m.access != "csma" && e.T >= at.from && e.T <= m.deadline(r, w, e.T) {
		if _, acknowledged := m.busy(r, exactly(e.T-1), e.Seq); acknowledged {
			return nil
		}
	}
	waited := e.T.Sub(begins.from) - m.besidesSlots(0) - time.Duration(senses)*m.besidesSlots(1)
	switch {
	case e.T < at.from || e.T > at.to:
		return m.found(e, m.ruleOf(w), "ends its back-off at %v after %d busy senses; expected: %v … %v, %s", e.T, senses, at.from, at.to, m.basis(w, begins))
	case begins.from == begins.to && waited%m.slot != 0 && (senses == 0 || !m.skips(w)):
		return m.found(e, "U4", "backs off for %v, which is not a multiple of radio.slot, %s", waited, m.basis(w, begins))
	}
	return nil
}

// ruleOf returns the id of the rule that sets an envelope's timing.
func (m *model) ruleOf(w *entry) string {
	switch {
	case w.postponed:
		return "V9"
	case w.window != 0:
		return "V1"
	case w.repeats > 0 && w.tries > 0:
		return "V3"
	case w.resumes.to > 0 && m.retryWindow > 0:
		return "U8"
	}
	return "U4"
}

// basis names the event and the settings from which an envelope's timing follows.
func (m *model) basis(w *entry, begins interval) string {
	setting := "radio.access = " + m.access
	if w.window != 0 {
		setting = fmt.Sprintf("an offset of %d and a window of %d slots by routing.managed", w.offset, w.window)
	} else if m.access == "csma" {
		setting = fmt.Sprintf("radio.window = [%d, %d]", m.window.Min, m.window.Max)
		if w.retried && m.maxRetryBackoff > 0 {
			setting += fmt.Sprintf(" (%d slots for retry %d)", m.windowOf(w, 0), w.tries)
		}
	}
	return fmt.Sprintf("since the turn of event #%d begins in %v … %v, with %s and radio.slot = %v", w.queued.Seq, begins.from, begins.to, setting, m.slot)
}

// deadline returns the time by which a radio has found the channel idle for an envelope at the head
// of its queue. It may return any time from now on instead of a later one.
func (m *model) deadline(r *radio, w *entry, now clock.Time) clock.Time {
	if !w.known {
		return clock.Never
	}
	begins := r.begins(w)
	_, first := m.backoff(w, 0)
	_, again := m.backoff(w, 32)
	if m.access != "csma" {
		again = 1
	}
	at := interval{begins.from, begins.to.Add(first)}
	for at.to < now {
		busy, ok := m.busy(r, at, ^uint64(0))
		if !ok || busy.to.Add(again) <= at.to {
			break
		}
		at = interval{at.to, busy.to.Add(again)}
	}
	return at.to
}

// checkOverdue checks that a radio has no envelope that it should have sent before now.
func (m *model) checkOverdue(r *radio, now clock.Time) *record.Finding {
	for _, w := range r.waiting {
		if w.doubtful || m.mayEndUnseen(w) {
			return nil
		}
	}
	var head *entry // any entry that no other is certainly ahead of may be the head
	latest := clock.Time(0)
	for _, w := range r.waiting {
		if r.trying != nil && w != r.trying || head != nil && head.before(w) {
			continue
		}
		if due := m.deadline(r, w, now); due >= latest {
			head, latest = w, due
		}
	}
	if head == nil || latest >= now {
		return nil
	}
	return m.found(head.queued, "U10", "has not sent an envelope by %v, although the channel was idle; it was due by %v, %s", now, latest, m.basis(head, r.begins(head)))
}

// checkGivenUp checks a drop as channel_busy or duty_cycle.
func (m *model) checkGivenUp(r *radio, w *entry, e *trace.Event) *record.Finding {
	if found := m.checkHead(r, w, e); found != nil {
		return found
	}
	_, busy := m.busy(r, exactly(e.T), e.Seq)
	if e.Reason == trace.ChannelBusy {
		if !busy || m.access != "csma" || m.senses == 0 {
			return m.found(e, "U4", "gives up on a busy channel; it is busy: %v, with radio.access = %s and radio.senses = %d", busy, m.access, m.senses)
		}
		return m.checkBackoff(r, w, e, int(m.senses)-1)
	}
	_, air := m.train(e.Size)
	start := m.startOf(e.T)
	if used := m.used(r.node, e.Seq, start, start.Add(air)); used <= m.budget() {
		return m.found(e, "U9", "drops a frame that would make %v within an hour; radio.duty_cycle allows %v", used, m.budget())
	}
	if begins := r.begins(w); busy || w.known && e.T < begins.from || e.T > m.deadline(r, w, e.T) {
		return m.found(e, "U9", "applies the duty cycle when it would not commit, %s", m.basis(w, begins))
	}
	return nil
}
