package campaign

// rule is an oracle that only reads the events of a run and what its nodes said: it costs no
// further run.
type rule struct {
	name, doc string
	broken    func(*record) *objection // nil: not broken
}

// rules are written from docs/protocols.md. Each recomputes what should have happened.
var rules = []rule{
	{"encoding", "messages are canonical JSON with the members of their type, and tell the truth about their sender, time and size", encoding},
	{"registry", "nodes know the peers that they started with or met, until those expire, and announce themselves in time", registry},
	{"forwarding", "nodes pass envelopes on, and drop them, as the questions about forwarding say, and by the nearest way that their strategy knows", forwarding},
	{"routes", "nodes tell their neighbours what they hear, and learn the shortest ways over the links that both ends advertise", routes},
	{"segments", "each segment of a session says what its sender has got, and sends a message in its turn, and again when it is overdue or its time-out runs out", segments},
	{"queues", "sessions drop messages only for want of room, the right ones, and speak, close and open in time", queues},
	{"validity", "nodes refuse stale, replayed and forged CIP messages, and no others", validity},
	{"handshakes", "nodes answer the messages of a handshake, and ask again, as the table of its states says", handshakes},
	{"retries", "nodes repeat what has no answer at doubling intervals, and stop at the answer or after the last try", retries},
	{"statements", "nodes propose what they know, and liars the opposite during their time", statements},
	{"judgements", "nodes answer statements by what they know, and draw the conclusions at once", judgements},
	{"polls", "nodes ask only trusted peers for their voices, and a few at a time", polls},
	{"decay", "trust decays after the silence that the scenario gives, and not before", decay},
	{"recommendations", "nodes warn of whom they caught, introduce whom they trust, and count such words, each at once", recommendations},
	{"claim_rules", "after every event, each claim is where the rules for claims put it", claims},
	{"rounds", "nodes ask a few peers at a time about a claim, and give them time to answer", rounds},
	{"consent", "nodes answer for their humans as the humans' state says", consent},
	{"records", "nodes keep every record that they get, and pass on the next ones of their logs", records},
	{"replies", "applications answer each request once", replies},
	{"misdeeds", "adversaries misbehave as and when the scenario says, and nobody accepts what they altered", misdeeds},
}

// ask asks a rule about the run of the case.
func (c *Case) ask(r rule) string {
	if c.record.full || c.record.result == nil {
		return ""
	}
	o := r.broken(c.record)
	if o == nil {
		return ""
	}
	c.setEvidence(c.Scenario, o.event)
	return o.what + ": " + c.describe(o.event)
}

func ruleOracles() (all []Oracle) {
	for _, r := range rules {
		all = append(all, Oracle{r.name, r.doc, func(c *Case) string { return c.ask(r) }, BuiltInNodes, false})
	}
	return all
}
