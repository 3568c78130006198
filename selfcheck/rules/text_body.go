package rules

import "github.com/tidwall/gjson"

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

func (t *bodyText) read(object gjson.Result) {
	for key, v := range object.ForEach {
		switch key.Str {
		case "payload":
			t.read(v)
		case "source":
			if t.read(v); t.Source == "" {
				t.Tier = ""
			}
		case "claims", "conflicts", "statement":
			for _, fact := range v.Array() {
				t.Fact += fact.Str
			}
		case "evidence":
			t.Evidence = len(v.Array()) > 0
		case "query":
			t.Query = v.Str
		case "holds":
			t.Holds = v.Bool()
		case "id":
			t.ID = v.Str
		case "in_reply_to":
			t.InReplyTo = v.Str
		case "decision":
			t.Decision = v.Str
		case "reason":
			t.Reason = v.Str
		case "uri":
			t.Source = v.Str
		case "trust_tier":
			t.Tier = v.Str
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

func (t *hcpText) read(object gjson.Result) {
	payload := object.Get("payload")
	t.Decision, t.Rationale, t.InReplyTo = payload.Get("decision").Str, payload.Get("rationale").Str, payload.Get("in_reply_to").Str
	t.Alternatives = payload.Get("alternatives.0").Exists()
	t.human, t.Update = readHuman(object.Get("state.human")), readHuman(payload)
}

func readHuman(v gjson.Result) human {
	return human{v.Get("presence").Str, v.Get("affect").Str, v.Get("clarity").Int(), v.Get("pressure").Int(), v.Get("consent").Str}
}
