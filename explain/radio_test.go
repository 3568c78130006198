package explain_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// radios returns a scenario in which a frame of one message takes 100 ms, and begins 10 ms after
// its commit. Each send is "FROM TO TIME", and the parts are further lines of TOML.
func radios(t *testing.T, radio, sends string, parts ...string) *schema.Scenario {
	t.Helper()
	var traffic []string
	for send := range strings.SplitSeq(sends, ",") {
		f := strings.Fields(send)
		traffic = append(traffic, fmt.Sprintf(`{ kind = "messages", from = %q, to = %q, start = %q, rate = "1/s", arrivals = "periodic", count = 1, size = 99 }`, f[0], f[1], f[2]))
	}
	return mustLoad(t, append(parts, `version = 5`, `name = "air"`, `duration = "5s"`, `ties = "ordered"`, "traffic = ["+strings.Join(traffic, ",")+"]",
		`radio = { bitrate = "8kbit/s", preamble = "0s", header = 1, slot = "1ms", turnaround = "10ms", window = [1, 1], `+radio+` }`)...)
}

const (
	line3     = `topology = { kind = "line", nodes = 3 }`
	triangle  = `topology = { kind = "full", nodes = 3 }`
	flooding  = `routing = { strategy = "flood" }`
	noRetries = `retries = 0, lock = false, capture = "6dB"`
)

// firstEvent returns the first event of a run that passes a test.
func firstEvent(t *testing.T, s *schema.Scenario, test func(*trace.Event) bool) trace.Event {
	t.Helper()
	for r := reader(t, record(t, s, scenarios.Options{}, everything)); ; {
		e, err := r.Next()
		require.NoError(t, err, "no such event")
		if test(e) {
			return e.Clone()
		}
	}
}

func firstDrop(t *testing.T, s *schema.Scenario, reason trace.Reason) trace.Event {
	t.Helper()
	return firstEvent(t, s, func(e *trace.Event) bool { return e.Kind == trace.EnvelopeDropped && e.Reason == reason })
}

func TestExplainRadioDrops(t *testing.T) {
	for _, c := range []struct {
		name, radio, sends string
		parts              []string
		reason             trace.Reason
		want               string
	}{
		{"hidden terminals", noRetries, "n0 n1 1s, n2 n1 1050ms", []string{line3, `links = [{ between = ["n2", "n1"], path_loss = "97dB" }]`}, trace.Collision,
			`because of n2's MESSAGE frame to n1 \(#\d+\), on the air from 1.06s to 1.16s; at n1, the lost frame had -100.0 dBm and the other -97.0 dBm ` +
				`\(radio.capture requires a lead of 6.0 dB\); n0 and n2 can't hear each other \(hidden terminals\)`},
		{"overheard frame", noRetries, "n0 n1 1s, n2 n3 1050ms", []string{`topology = { kind = "line", nodes = 4 }`, `node = [{ id = "n2", power = "2dBm" }]`}, trace.Collision,
			`n2's MESSAGE frame to n3 .* the other -98.0 dBm`},
		{"one way", noRetries, "n0 n1 1s, n2 n1 1050ms", []string{line3, `links = [{ from = "n2", to = "n0" }]`}, trace.Collision, `n2 can't hear n0, although n0 hears n2`},
		{"lock", `retries = 0`, "n0 n1 1s, n2 n1 1050ms", []string{line3}, trace.Collision, `lost on n2 → n1.*\n.*locked on to the earlier frame`},
		{"turnaround", noRetries, "n0 n1 1s, n2 n1 1004ms", []string{triangle}, trace.Collision, `n2 is in range of n0, but it sensed the channel 6ms before n0's frame began`},
		{"aloha", noRetries + `, access = "aloha"`, "n0 n1 1s, n2 n1 1050ms", []string{triangle}, trace.Collision, `n2 is in range of n0, but radio.access does not sense`},
		{"wall", noRetries, "n0 n1 1s, n2 n1 1050ms", []string{triangle, `fault = [{ kind = "link_down", at = "1ms", links = ["n0-n2"] }]`}, trace.Collision, `a fault had cut their link`},
		{"half duplex", noRetries, "n0 n1 1s, n1 n2 1002ms", []string{line3}, trace.HalfDuplex, `n1 is sending, so it can't receive\nbecause of n1's MESSAGE frame to n2 `},
		{"busy", `senses = 2`, "n0 n1 1s, n2 n1 1020ms", []string{triangle}, trace.ChannelBusy, `2 busy senses \(radio.senses\); the last found n0's MESSAGE frame to n1 `},
		{"duty cycle", noRetries + `, duty_cycle = "0.007%"`, "n0 n1 1s, n0 n1 2s, n0 n1 3s", []string{line3}, trace.DutyCycle,
			`allows 252ms in any hour; n0 has used 200ms, and the frame needs 100ms`},
		{"queue", `queue = 1`, "n0 * 1s, n0 * 1s, n0 * 1s", []string{line3}, trace.QueueFull, `the radio queue of n0 is full\nbecause of radio.queue, which lets 1 envelope wait at n0`},
		{"alone", noRetries, "n0 * 1s", []string{`topology = { kind = "field", range = "1m" }`, `node = [{ id = "n0", x = "0m", y = "0m" }, { id = "n1", x = "9m", y = "0m" }]`},
			trace.Unheard, `because of the range: no radio hears n0`},
		{"cut off", noRetries, "n0 * 1s", []string{line3, `fault = [{ kind = "isolate", at = "1ms", nodes = ["n0"] }]`}, trace.Unheard, `without them, n1 would hear n0`},
		{"cancelled", noRetries, "n0 * 1s", []string{triangle, `routing = { strategy = "managed_flood" }`, `node = [{ id = "n2", role = "router" }]`}, trace.Cancelled,
			`n[01] cancels its queued frame\nbecause of the same envelope from n2, which n[01] has just heard`},
		{"tries", `retries = 1`, "n0 n1 1s", []string{line3, `link = { loss = "100%" }`}, trace.Loss,
			`(?s)all tries of this hop\n.*does not reach n1 \(random loss\).*try 2.*does not reach n1`},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := radios(t, c.radio, c.sends, c.parts...)
			x, err := explain.ExplainDrop(past(t, s), firstDrop(t, s, c.reason).Seq)
			require.NoError(t, err)
			assert.Regexp(t, c.want, textOf(x))
		})
	}
}

// A trace has the frames and the levels of their copies, but not the links between the senders.
func TestExplainCollisionFromATraceAlone(t *testing.T) {
	s := radios(t, noRetries, "n0 n1 1s, n2 n1 1050ms", line3)
	x, err := explain.ExplainDrop(ofOlderEngine(t, record(t, s, scenarios.Options{}, everything)), firstDrop(t, s, trace.Collision).Seq)
	require.NoError(t, err)
	assert.Regexp(t, `^because of n2's MESSAGE frame to n1 .* the other -100.0 dBm$`, x.Answer[1])
}

func explainFirstMessage(t *testing.T, s *schema.Scenario) string {
	t.Helper()
	sent := firstEvent(t, s, func(e *trace.Event) bool { return e.Kind == trace.EnvelopeSent })
	x, err := explain.ExplainEnvelope(past(t, s), sent.ID.String())
	require.NoError(t, err)
	return textOf(x)
}

func TestExplainLostAcknowledgements(t *testing.T) {
	text := explainFirstMessage(t, radios(t, `retries = 1`, "n0 n1 1s", line3, `links = [{ from = "n1", to = "n0", loss = "100%" }]`))
	assert.Contains(t, text, "radios sent it in 2 frames, with 200ms of air time; 2 acknowledgements were lost\n")
	assert.Regexp(t, `n1 acknowledges it to n0(?s).*n1's acknowledgement does not reach n0`, text)
}

func TestExplainUnreachedNodes(t *testing.T) {
	const line5, managed = `topology = { kind = "line", nodes = 5 }`, `routing = { strategy = "managed_flood" }`
	for name, c := range map[string]struct {
		to    string
		parts []string
		want  string
	}{
		"mute": {"*", []string{line5, managed, `node = [{ id = "n2", role = "mute" }]`},
			`it missed 2 receivers:\n  n3, n4: mute at n2`},
		"mute, unicast": {"n4", []string{line5, managed, `node = [{ id = "n2", role = "mute" }]`}, `n4: mute at n2`},
		"wall":          {"*", []string{line5, flooding, `fault = [{ kind = "link_down", at = "1ms", links = ["n2-n3"] }]`}, `n3, n4: link_down at n2 → n3, because of link_down`},
		"hop limit":     {"*", []string{line5, `routing = { strategy = "managed_flood", max_hops = 3 }`}, `n4: hop_limit at n3 \(#\d+\)`},
		"destination":   {"n4", []string{line5, managed, `links = [{ from = "n3", to = "n4", loss = "100%" }]`}, `n4: loss at n3 → n4`},
		"cancelled": {"*", []string{`topology = { kind = "line", nodes = 4 }`, managed, `links = [{ between = ["n0", "n2"] }]`, `node = [{ id = "n1", role = "router" }]`},
			`(?s)n3: cancelled at n2 .*the same envelope from n1`},
	} {
		assert.Regexp(t, c.want, explainFirstMessage(t, radios(t, noRetries, "n0 "+c.to+" 1s", c.parts...)), name)
	}
	assert.NotContains(t, explainFirstMessage(t, radios(t, noRetries, "n0 n1 1s", line5, flooding)), "it missed")
}

func TestExplainACrowdedChannel(t *testing.T) {
	s := radios(t, noRetries, "n0 n1 1s, n2 n1 1050ms, n0 n1 2s", line3, `expect = [{ name = "all", at_end = "traffic.delivery_ratio == 1" }]`)
	x, err := explain.ExplainFailure(past(t, s))
	require.NoError(t, err)
	for _, want := range []string{
		"the radio channel is busy 5 % of the time at the busiest node, n1,", "air time: 300ms for MESSAGE",
		"2 of 2 collisions are between hidden terminals", "2 × n0 and n2 (hidden terminals)", "[n2's MESSAGE frame to n1 (#",
	} {
		assert.Contains(t, textOf(x), want)
	}
}
