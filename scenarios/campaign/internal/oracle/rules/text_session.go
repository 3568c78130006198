package rules

import (
	"github.com/tidwall/gjson"

	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/campaign/internal/oracle/sessionmodel"
	"meshsim/trace"
)

// segmentText is a segment of a session.
type segmentText sessionmodel.Segment

// anySegment returns the segment that an event is about, or nil.
func (r *replay) anySegment(e *trace.Event) *segmentText {
	if e == nil || !record.IsSegment(e) || !r.PayloadOf(e).BuiltIn {
		return nil
	}
	return textOf[segmentText](r, e)
}

func (g *segmentText) read(j *jsonReader) {
	for key := range j.members {
		switch key {
		case "ack":
			g.Ack = j.uint()
		case "attempt":
			g.Attempt = j.uint()
		case "echo":
			g.Echo = j.uint()
		case "reason":
			g.Reason = j.string()
		case "final":
			g.Final = j.bool()
		case "credit":
			g.Credit = j.uint()
		case "number":
			g.Number = j.uint()
		case "seq":
			g.Seq = j.uint()
		case "size":
			g.Size = j.uint()
		case "channel":
			g.Channel = j.string()
		case "index":
			g.Index = j.uint()
		case "offset":
			g.Offset = j.uint()
		case "more":
			g.More = j.value.Type == gjson.True
		case "retry":
			g.Retry = j.uint()
		case "retry_echo":
			g.RetryEcho = j.uint()
		case "from":
			g.From = readMember(j, "incarnation", (*jsonReader).uint)
		case "to":
			g.To = readMember(j, "incarnation", (*jsonReader).uint)
		case "message":
			for key := range j.members {
				if key == "id" {
					g.Message = j.string()
				} else if key == "payload" {
					g.Content = int64(len(j.value.Raw))
				}
			}
		case "sack":
			g.Sack = readList(j, readRange)
		}
	}
}

// readRange reads the ends of a range of sequence numbers.
func readRange(j *jsonReader) (ends [2]uint64) {
	i := 0
	for range j.elements {
		if i < len(ends) {
			ends[i] = j.uint()
		}
		i++
	}
	return ends
}
