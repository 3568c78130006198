package rules

// bodyText is the payload inside a LIP or HCP message.
type bodyText struct {
	Fact      string // the subject of a response
	Query     string // the subject of a query
	Holds     bool
	ID        string // of the claim
	InReplyTo string
	Decision  string
}

func (t *bodyText) read(j *jsonReader) {
	for key := range j.members {
		if key == "payload" {
			t.readPayload(j)
		}
	}
}

func (t *bodyText) readPayload(j *jsonReader) {
	for key := range j.members {
		switch key {
		case "claims", "conflicts":
			for range j.elements {
				t.Fact += j.string()
			}
		case "statement":
			t.Fact += j.string()
		case "query":
			t.Query = j.string()
		case "holds":
			t.Holds = j.bool()
		case "id":
			t.ID = j.string()
		case "in_reply_to":
			t.InReplyTo = j.string()
		case "decision":
			t.Decision = j.string()
		}
	}
}
