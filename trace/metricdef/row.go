package metricdef

import (
	"regexp"
	"strings"
)

// Row describes some metrics.
type Row struct {
	Metrics string // names separated by spaces; a group stands for its members without their own row
	Subject Subject
	Range   Range
	Good    Direction
	Holds   Excuse
	Service Service
}

// Subject is a metric's opportunity to rise above 0. Without it, a value of 0 proves nothing.
type Subject uint8

// The subjects. Package expect finds them in a run.
const (
	Nothing Subject = iota // 0 is meaningful in any run
	Samples                // the metric is undefined without them
	DueMessages
	SentMessages
	ExpectedMessages
	ConnectedMessages
	Deliveries
	Deadlines
	Requests
	RequestDeadlines
	Packets
	ArrivedPackets
	LinkPackets
	Handshakes
	HonestPeers
	AnyPeers
	MetLiars
	JudgedLies
	MetAttackers
	AttackerPairs
	SentClaims
	ReceivedClaims
	TrueClaims
	FalseClaims
	Sessions
	Records
	ConsentDecisions
	StoredMessages
	SentFrames
	HeardFrames
)

// Range is the set of a metric's possible values.
type Range uint8

// The ranges.
const (
	Any      Range = iota
	Amount         // at least 0
	Fraction       // from 0 to 1
)

// Direction says which values of a metric are better.
type Direction uint8

// The directions.
const (
	Neither Direction = iota
	Lower
	Higher
)

// Excuse says why a check on a metric may rightly hold although the network died in mid-run.
type Excuse struct {
	Why       string // empty if there is no excuse
	FromStart bool   // it also applies to a network that never worked
}

// CountsDeliveries reports whether a metric is a count or ratio of traffic that gets worse with an
// undelivered message, whatever the cause.
func CountsDeliveries(path string) bool {
	row := Of(path)
	isTime := row.Subject == Samples && row.Range == Amount
	return strings.HasPrefix(path, "traffic.") && row.Good != Neither && row.Holds == never && !isTime
}

var byName, recoveryByName = indexOf(Table), indexOf(recovery)

func indexOf(rows []Row) map[string]Row {
	index := map[string]Row{}
	for _, row := range rows {
		for name := range strings.FieldsSeq(row.Metrics) {
			index[name] = row
		}
	}
	return index
}

// Of returns the row for a path such as traffic.latency_ns.p99, or the zero Row if there is none.
func Of(path string) Row {
	for {
		row, found := byName[path]
		group, _, isNested := strings.CutLast(path, ".")
		if found || !isNested {
			return row
		}
		path = group
	}
}

var (
	arguments   = regexp.MustCompile(`\([^()]*\)`)
	trafficPart = regexp.MustCompile(`^(last\.|node\.)?traffic(\.honest)?(\.(flows|classes)\.[^.]+)?`)
)

// OfName is Of for a name as users write it, such as last('1s').traffic.flows.web.loss.
func OfName(name string) Row {
	if IsTook(name) {
		name = anyTook
	}
	path := PathOf(name)
	if row, found := recoveryByName[path]; found {
		return row
	}
	return Of(path)
}

// PoolsFlows reports whether a name is about all flows together, if only for some time or among honest nodes.
func PoolsFlows(name string) bool {
	part := trafficPart.FindStringSubmatch(arguments.ReplaceAllString(name, ""))
	return part != nil && part[1] != "node." && part[3] == ""
}

// PathOf removes the arguments and the selection of traffic from a name.
func PathOf(name string) string {
	return trafficPart.ReplaceAllString(arguments.ReplaceAllString(name, ""), "traffic")
}
