package programtest

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/program"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

// relaying radiates each new envelope with this air, and cancels it at a duplicate. A careless
// program also cancels at a copy that is not verified.
func relaying(air string, careless bool) behaviour {
	return onDeliver(func(q *question) string {
		id := q.Envelope.ID
		switch {
		case !q.Verified && !careless:
			return `{"drop":"bad_signature"}`
		case seen[id] || !q.Verified:
			return fmt.Sprintf(`{"drop":"duplicate","cancel":[%q]}`, id)
		}
		seen[id] = true
		return fmt.Sprintf(`{"send":[{"id":%q,"to":"*","air":%s}],"report":{"rssi":%d,"snr":%d}}`, id, air, q.RSSI, q.SNR)
	})
}

const onRadios = "[radio]\npreset = \"ieee802154\"\n[routing]\nstrategy = \"flood\"\n"

func TestProgramOnARadio(t *testing.T) {
	// n1 would repeat each message, but it hears n2's relay first.
	s := withProgram(t, "n1", "node", "radiates", onRadios)
	s.Link.Latency = schema.Latency{} // radios don't read it
	r := mustRun(t, s, scenarios.Options{})
	assert.Equal(t, scenarios.Passed, r.Verdict)
	assert.Equal(t, int64(3), r.Metrics.Traffic.Delivered)
	assert.Equal(t, int64(9), r.Metrics.Radio.Frames)
	assert.Equal(t, int64(3), r.Metrics.Drops["cancelled"])
	assert.Greater(t, r.Metrics.Traffic.LatencyNS.Min, int64(200e6), "the delay")
	assert.Equal(t, map[string]float64{"rssi": -100_000, "snr": 11_000}, r.Metrics.Programs["n1"])
}

func TestProgramAboveARadioReadsTheSignal(t *testing.T) {
	r := mustRun(t, withProgram(t, "n3", "app", "listens", onRadios), scenarios.Options{})
	assert.Equal(t, map[string]float64{"rssi": -100_000}, r.Metrics.Programs["n3"])
}

func TestProgramRadiatesOverWires(t *testing.T) {
	for _, behaviour := range []string{"radiates", "radiates-later"} {
		r := mustRun(t, withProgram(t, "n1", "node", behaviour, ""), scenarios.Options{})
		assert.Equal(t, scenarios.Passed, r.Verdict)
		assert.Equal(t, int64(3), r.Metrics.Traffic.Delivered)
		assert.Zero(t, r.Metrics.Drops["duplicate"])
	}
}

func TestBadRadioResponses(t *testing.T) {
	testsize.FullOnly(t)
	for _, c := range []struct{ mode, behaviour, want string }{
		{"node", "air-negative", "sends with air that has -1 repeats; allowed: 0 … 255"},
		{"node", "air-typo", `unknown field "windw"`},
		{"node", "air-unicast", `sends with air; allowed: in mode node, with "to": "*"`},
		{"node", "star-and-more", `sends one envelope to "*" and also to others`},
		{"node", "star-twice", `sends one envelope to "*" and also to others`},
		{"node", "cancels-junk", `cancels the envelope "x"`},
		{"app", "cancels-junk", "cancels an envelope; allowed: in mode node"},
	} {
		checkBadProgram(t, c.mode, c.behaviour, c.want)
	}
}

// Only a program that uses the radio is sent its fields.
func TestRadioChecks(t *testing.T) {
	testsize.FullOnly(t)
	self, err := os.Executable()
	require.NoError(t, err)
	const name = "cancels nothing for an unverified copy"
	for behaviour, want := range map[string][]bool{"flood": nil, "radiates": {true}, "radiates-carelessly": {false}} {
		findings, err := program.Check([]string{self, asProgram, behaviour}, "", false, nil, nil)
		require.NoError(t, err)
		var got []bool
		for _, f := range findings {
			if f.Name == name {
				got = append(got, f.OK)
			}
		}
		assert.Equal(t, want, got, behaviour)
	}
}
