package observe

import (
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/trace"
)

// A field that a restart overlooks may carry a count from the first run into the second, or lose some state.
// If this test fails, handle the new field in restart.go, cover it in package run's sequel tests, and list it here.
func TestARestartHandlesEveryField(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		value        any
		kept, resets string
	}{
		{Metrics{}, "ledger roster now protocols sessions opening protocolEvents disturbances stranding",
			"cfg classOf names entries entryAt lastFlow lastEntry rowEntry requests dishonest honestNodes postponed latestDue lastOutcome " +
				"parts ownParts partTallies totals honest connected limits streams alarm warming tracking ended part partSummary " +
				"warmUp links control bytesByType misses stores radios changes"},
		{trace.LinkSummary{}, "", "Transmissions Bytes By"},
		{trace.ControlSummary{}, "", "Envelopes Transmissions Bytes Drops"},
		{disturbances{}, "activeFaults latest", "latestDrop"},
		{stranding{}, "lastCarrier", "until awaitsRetry delayedAskers hasSpentBroadcast mayHaveStranded protocolsLost protocolsOverdue"},
		{account{}, "id consumed older marks arrived place", "measured dropped lostBy entry missing stranded outOfHops"},
		{record{}, "account copies copyCounts open", "contributes"},
		{protocols{}, "peers memory claims transit lastEvent", "consent"},
		{Peers{}, "now handshakes trust levels opinions holders blocks up dishonest liars convergence exposure " +
			"changedForAdversary mostTolerant", "cfg distrust"},
		{trace.TrustSummary{}, "Transitions Levels FalseBlocked MissedLiars Met MetLiars DistrustNS Evicted AttackerPairs MetAttackers " +
			"BlockedAttackers TrustedLiars EclipseRatio DetectionRatio FalsePositiveRatio JudgedLies ToleratedLies " +
			"TrustedRatio ExposedRatio RunningPairs Honest Down",
			"Converged ConvergedAtNS FalseAccusations Oscillations Convinced"},
		{handshakes{}, "started pending", "from ended"},
		{SharedMemory{}, "limit numbers published nodes up lacking", "from to measured held sync"},
		{Claims{}, "nodes dishonest transit",
			"young byState falseReceived falseAccepted trueRejected honestRejected falseAcceptedFrom decision"},
		{claimTransit{}, "dishonest hasQueue lastFetch claims messages offered queued dropped droppedAt named name lastArrival " +
			"lastArrived lastEnd", "from to young keepsAll all claimCounts"},
		{Sessions{}, "open places held free awaited unread", "sum givenUp fair"},
		{heldMessage{}, "id present excused arrived name sent request peer addressee", "measured owner ofProtocol"},
	} {
		var fields []string
		for field := range reflect.TypeOf(c.value).Fields() {
			fields = append(fields, field.Name)
		}
		require.ElementsMatch(t, strings.Fields(c.kept+" "+c.resets), fields, "%T", c.value)
	}
}
