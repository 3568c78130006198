package rules

// bodyText is a LIP message or a CLAIM_PENDING.
type bodyText struct {
	ID        string `json:"id"` // of the claim
	Fact      string `json:"statement"`
	Query     string `json:"query"` // the fact of a LIP_FETCH
	Holds     bool   `json:"holds"`
	InReplyTo string `json:"in_reply_to"`
	Decision  string `json:"decision"`
	Reason    string `json:"reason"`
	citedSource
}

// citedSource is the source of a LIP message. It is zero if there is none.
type citedSource struct {
	Source   string `json:"source"`
	Tier     string `json:"tier"`
	Evidence bool   `json:"evidence"`
}

func (t *bodyText) read(j *jsonReader) {
	for key := range j.members {
		switch key {
		case "payload":
			t.read(j)
		case "source":
			if t.read(j); t.Source == "" {
				t.Tier = ""
			}
		case "claims", "conflicts", "statement":
			for range j.elements {
				t.Fact += j.string()
			}
		case "evidence":
			t.Evidence = readList(j, (*jsonReader).string) != nil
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
		case "reason":
			t.Reason = j.string()
		case "uri":
			t.Source = j.string()
		case "trust_tier":
			t.Tier = j.string()
		}
	}
}

// hcpText is an HCP message.
type hcpText struct {
	Decision     string `json:"decision"`
	Rationale    string `json:"rationale"`
	Alternatives bool   `json:"alternatives"`
	InReplyTo    string `json:"in_reply_to"`
	human
	Update human `json:"payload"` // of an HCP_STATE_UPDATE
}

func (t *hcpText) read(j *jsonReader) {
	payload := j.value.Get("payload")
	t.Decision, t.Rationale, t.InReplyTo = payload.Get("decision").Str, payload.Get("rationale").Str, payload.Get("in_reply_to").Str
	t.Alternatives = payload.Get("alternatives.0").Exists()
	t.human, t.Update = readHuman(j, "state.human."), readHuman(j, "payload.")
}

func readHuman(j *jsonReader, path string) human {
	v := j.value
	return human{v.Get(path + "presence").Str, v.Get(path + "affect").Str, v.Get(path + "clarity").Int(), v.Get(path + "pressure").Int(), v.Get(path + "consent").Str}
}
