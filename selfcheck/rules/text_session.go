package rules

import (
	"github.com/tidwall/gjson"

	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/sessionmodel"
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

func (g *segmentText) read(object gjson.Result) {
	for key, v := range object.ForEach {
		switch key.Str {
		case "ack":
			g.Ack = v.Uint()
		case "attempt":
			g.Attempt = v.Uint()
		case "echo":
			g.Echo = v.Uint()
		case "reason":
			g.Reason = v.Str
		case "final":
			g.Final = v.Bool()
		case "credit":
			g.Credit = v.Uint()
		case "number":
			g.Number = v.Uint()
		case "seq":
			g.Seq = v.Uint()
		case "size":
			g.Size = v.Uint()
		case "channel":
			g.Channel = v.Str
		case "index":
			g.Index = v.Uint()
		case "offset":
			g.Offset = v.Uint()
		case "more":
			g.More = v.Type == gjson.True
		case "retry":
			g.Retry = v.Uint()
		case "retry_echo":
			g.RetryEcho = v.Uint()
		case "from":
			g.From = v.Get("incarnation").Uint()
		case "to":
			g.To = v.Get("incarnation").Uint()
		case "message":
			g.Message, g.Content = v.Get("id").Str, int64(len(v.Get("payload").Raw))
		case "sack":
			for _, ends := range v.ForEach {
				g.Sack = append(g.Sack, [2]uint64{ends.Get("0").Uint(), ends.Get("1").Uint()})
			}
		}
	}
}
