//go:build full

package recount

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"meshsim/scenarios/schema"
)

var radioReasons = strings.Fields("collision half_duplex channel_busy duty_cycle unheard cancelled")

// In busyAir, hidden senders overload a channel, and g is a gateway with a wire to w.
const busyAir = `topology = { kind = "links" }
links = [{ between = ["a", "b"] }, { between = ["b", "c"], loss = "10%" }, { between = ["c", "g"] }, { between = ["g", "w"], wired = true }]
node = [{ id = "a" }, { id = "b" }, { id = "c" }, { id = "g" }, { id = "w", radio = false }]
radio = { preset = "short_fast", queue = 3, senses = 6, retries = 2, duty_cycle = "0.05%" }
fault = [{ kind = "isolate", nodes = "a", at = "2s", until = "3s" }, { kind = "crash", nodes = "c", at = "4s", until = "5s" }]
traffic = [{ to = "*", interval = "1500ms", size = 20 }, { interval = "1s", size = 20 }]
`

// In longWhitewash, one radio has three ids in turn, and the second hour is the busiest.
const longWhitewash = `version = 5
duration = "3h"
measure = { warmup = "10m", drain = "10m" }
topology = { kind = "line", nodes = 3 }
radio = { preset = "long_fast" }
routing = { strategy = "flood" }
adversary = [{ nodes = "n2", behaviour = "blackhole", rejoin_after = "1h" }]
traffic = [{ to = "*", interval = "30m", size = 20 }, { from = "n0", to = "n1", interval = "2m", start = "70m", stop = "100m", size = 20 }]`

// fanOut follows a waiting copy into a frame.
func (v *envelope) fanOut(e *event) {
	i := slices.IndexFunc(v.live, func(last *event) bool { return last.waitsAt(e.Node, e.Path) })
	v.live = append(slices.Delete(v.live, i, i+1), slices.Repeat([]*event{e}, int(e.Copies))...)
}

// miss follows a copy from a failed try back to its sender.
func (v *envelope) miss(e *event) {
	i := slices.IndexFunc(v.live, func(last *event) bool { return last.Kind == "envelope_transmitted" && last.Cause == e.Cause })
	back := *e
	back.Path = e.Path[:len(e.Path)-1]
	v.live[i] = &back
}

// waitsAt reports whether the copy with this last event waits for a link or a frame.
func (e *event) waitsAt(node string, path []string) bool {
	return !e.is("envelope_transmitted", "store_put") && e.Node == node && slices.Equal(e.Path, path)
}

// radioWait is the time from a node's act to its first frame.
type radioWait struct {
	act, frame *event // frame is nil if there is none
	left       int64  // number of the event by which its last copy left; 0 if one still waits
	ahead      int    // earlier acts that were waiting when it came
}

// radioWaits lists the acts of nodes with a radio.
func (r *countedRun) radioWaits() []*radioWait {
	if r.waits != nil || r.mesh.Radio == nil {
		return r.waits
	}
	copies := map[int64]int64{}
	for _, e := range r.events {
		if e.is("envelope_sent", "envelope_forwarded") && e.Copies > 0 && r.node(e.Node).Radio {
			ahead := countIf(r.waits, func(w *radioWait) bool { return w.act.Node == e.Node && w.left == 0 })
			r.waits, copies[e.Seq] = append(r.waits, &radioWait{act: e, ahead: ahead}), e.Copies
		}
		i := slices.IndexFunc(r.waits, func(w *radioWait) bool { return w.act.Seq == e.Cause && w.left == 0 })
		switch {
		case i < 0:
		case e.Kind == "radio_frame":
			r.waits[i].frame, r.waits[i].left = e, e.Seq
		case e.Kind == "envelope_transmitted" && e.Copy == 0, e.Kind == "envelope_dropped" && e.Layer == "wire":
			if copies[e.Cause]--; copies[e.Cause] == 0 {
				r.waits[i].left = e.Seq
			}
		}
	}
	return r.waits
}

// idleAccess returns what a frame adds to the unloaded delay besides its air time, by "Radios" in
// docs/spec/verdicts.md.
func (r *countedRun) idleAccess(frame *event) int64 {
	if frame.Kind != "radio_frame" {
		return 0
	}
	access := int64(r.mesh.Radio.IdleAccess())
	for _, w := range r.radioWaits() {
		if w.frame == frame && w.ahead == 0 && frame.Senses == 0 && !slices.ContainsFunc(r.events, func(e *event) bool {
			return e.Kind == "radio_frame" && e.Node == frame.Node && e.Seq < frame.Seq && e.End > w.act.T
		}) {
			access = max(access, frame.Start-w.act.T)
		}
	}
	return access
}

// onAir returns the time between two instants during which at least one of the frames is on the air.
func onAir(frames []*event, from, to int64) (total int64) {
	covered := from
	for _, f := range slices.SortedFunc(slices.Values(frames), func(a, b *event) int { return cmp.Compare(a.Start, b.Start) }) {
		total += max(min(f.End, to)-max(f.Start, covered), 0)
		covered = max(covered, f.End)
	}
	return total
}

// framesAt returns the frames that each node sent, and those that it sent or was in range of. The
// second result is nil if links go down, since events don't show all such changes.
func (r *countedRun) framesAt() (sent, near map[string][]*event) {
	sent, near = map[string][]*event{}, map[string][]*event{}
	s, constant := r.newState(), len(r.mesh.Contacts) == 0
	for _, e := range r.events {
		s.apply(e)
		constant = constant && e.Kind != "link_down" && e.What != "partition"
		if e.Kind != "radio_frame" {
			continue
		}
		sent[e.Node], near[e.Node] = append(sent[e.Node], e), append(near[e.Node], e)
		for _, l := range r.mesh.Links {
			to := r.nodes[l.To]
			if l.Radio && r.nodes[l.From] == e.Node && !slices.ContainsFunc(s.active, func(f schema.Fault) bool {
				isolate, ok := f.Kind.(schema.Isolate)
				return ok && (r.lists(isolate.Nodes, e.Node) || r.lists(isolate.Nodes, to))
			}) {
				near[to] = append(near[to], e)
			}
		}
	}
	if !constant {
		return sent, nil
	}
	return sent, near
}

// isAck reports whether a frame is a radio's acknowledgement, or carries one of managed flooding.
func (r *countedRun) isAck(frame *event) bool {
	act := r.bySeq[frame.Cause]
	return frame.Ack || act.Type == "FLOOD_ACK" && act.Flow == nil
}

// radio sets the metrics of the channel.
func (r *countedRun) radio(m metrics, envelopes map[string]*envelope) {
	if r.mesh.Radio == nil {
		return
	}
	for _, reason := range radioReasons {
		m["drops."+reason] = r.countDrops(func(e *event) bool { return e.Reason == reason })
	}
	lostTo := func(reason string) int {
		is := func(e *event) bool { return e.Reason == reason }
		return r.count("envelope_dropped", is) + r.count("radio_missed", is, func(e *event) bool { return e.Copies == 1 })
	}
	data := func(e *event) bool { return !r.isAck(e) }
	frames := r.count("radio_frame", data)
	heard := countIf(r.events, func(e *event) bool { return e.RSSI != 0 && e.Arrive >= r.warmup && e.Arrive <= r.end }) - lostTo("half_duplex")
	ofMessages := r.count("radio_frame", data, func(e *event) bool {
		if sent := envelopes[e.ID].sent; sent.Flow != nil {
			return r.inWindow(sent)
		}
		return r.inWindow(e)
	})
	m.set("radio", metrics{
		"frames": frames, "acks": r.count("radio_frame") - frames, "retries": r.count("radio_frame", data, func(e *event) bool { return e.Try > 0 }),
		"frames_per_message": ratio(ofMessages, m["traffic.sent"].(int)), "heard": heard, "collision_ratio": ratio(lostTo("collision"), heard),
	})
	r.airTimes(m)
	r.airWaits(m)
}

func (r *countedRun) airTimes(m metrics) {
	sent, near := r.framesAt()
	var sending, busy, measured []int64
	var worstHour int64
	for _, n := range r.nodes {
		if !r.node(n).Radio {
			continue
		}
		from, leaves := max(r.warmup, int64(r.node(n).Joins)), cmp.Or(int64(r.node(n).Leaves), math.MaxInt64)
		to := min(r.end, leaves)
		tx, all := onAir(sent[n], from, to), onAir(near[n], from, to)
		sending, busy, measured = append(sending, tx), append(busy, all), append(measured, max(to-from, 0))
		for _, f := range sent[n] {
			start := max(f.Start, from)
			worstHour = max(worstHour, onAir(sent[n], start, min(start+int64(time.Hour), leaves)))
		}
		frames := countIf(sent[n], func(e *event) bool { return !r.isAck(e) && e.T >= r.warmup })
		m.set("radio.by."+n, metrics{"tx_ns": tx, "rx_ns": all - tx, "frames": frames})
		if near == nil {
			m["radio.by."+n+".rx_ns"] = unknown{}
		}
	}
	for name, times := range map[string][]int64{"duty": sending, "busy": busy} {
		sum, _ := sumAndMean(times)
		inUse, _ := sumAndMean(measured)
		most := 0.0
		for i := range times {
			most = max(most, ratio(times[i], measured[i]))
		}
		m.set("radio."+name, metrics{"mean": ratio(sum, inUse), "max": most})
	}
	m["radio.worst_hour_duty"] = ratio(worstHour, int64(time.Hour))
	if m["radio.air_ns"], _ = sumAndMean(sending); near == nil {
		m.set("radio.busy", metrics{"mean": unknown{}, "max": unknown{}})
	}
}

// airWaits sets radio.wait_ns, and the times of the radio links.
func (r *countedRun) airWaits(m metrics) {
	var finished, ages []int64
	access, byNode := int64(r.mesh.Radio.IdleAccess()), map[string]linkStats{}
	for _, w := range r.radioWaits() {
		l := byNode[w.act.Node]
		if w.act.T >= r.warmup {
			l.queueMax = max(l.queueMax, int64(w.ahead))
		}
		if w.left == 0 {
			ages, l.waitMax = append(ages, r.end-w.act.T), max(l.waitMax, r.end-w.act.T)
		} else if w.frame != nil {
			access = max(access, r.idleAccess(w.frame))
			if wait := w.frame.Start - w.act.T; w.frame.T >= r.warmup {
				finished, l.wait, l.waitMax = append(finished, wait), l.wait+wait, max(l.waitMax, wait)
			}
		}
		byNode[w.act.Node] = l
	}
	young := min(access, slices.Max(append(finished, 0)))
	m.times("radio.wait_ns", finished, slices.DeleteFunc(ages, func(age int64) bool { return age <= young }))
	for _, link := range r.mesh.Links {
		if from := r.nodes[link.From]; link.Radio {
			l := byNode[from]
			m.set("links.by."+from+"->"+r.nodes[link.To], metrics{
				"busy_ns": m["radio.by."+from+".tx_ns"], "wait_ns": l.wait, "wait_max_ns": l.waitMax, "queue_max": l.queueMax,
			})
		}
	}
}
