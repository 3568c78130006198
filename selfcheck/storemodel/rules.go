package storemodel

// The rules of docs/spec/protocols.md, "Stores".
const (
	ruleCapacity   = "B1"  // a full store evicts its oldest messages, or refuses the new one
	ruleLifetime   = "B2"  // a message expires by its holder's clock
	ruleDuplicates = "B3"  // a message is a duplicate only while the node holds or remembers it
	ruleRecipients = "B4"  // a message never returns to its path, and waits while a block applies
	ruleCrashes    = "B5"  // only a crash that loses nothing keeps the store
	ruleOffers     = "B6"  // a node offers its store when a contact begins, and then each new message
	ruleWants      = "B7"  // a node requests the messages that it lacks, in the order offered
	ruleAnswers    = "B8"  // the holder answers a want with the message or with STORE_GONE
	ruleRetries    = "B9"  // offers and wants are repeated until they are answered
	ruleEpidemic   = "B10" // epidemic gives every message to every neighbour, and alone carries broadcasts
	ruleSpray      = "B11" // spray_and_wait gives away half of its copies
	ruleProphet    = "B12" // prophet exchanges predictabilities, and follows the greater one
	ruleEarliest   = "B13" // contact_graph takes the path of earliest arrival
	rulePacing     = "B14" // a link gets one packet at a time, and offers only use the time that is left
	ruleKnown      = "B15" // offers omit what the neighbour is known to have
)

// newRouter returns the model of the node's strategy.
func (n *node) newRouter() router {
	n.uplinkFree, n.radioFree = 0, 0
	if n.strategy == "contact_graph" {
		return newContactGraph(n)
	}
	return newExchange(n)
}

// ruleOfCopies returns the rule that says how many copies a transfer takes along.
func (n *node) ruleOfCopies() string {
	if n.strategy == "contact_graph" {
		return ruleEarliest
	}
	return ruleSpray
}

// ruleOfContacts returns the rule that says what a node does when it starts or a link changes.
func (n *node) ruleOfContacts() string {
	if n.strategy == "contact_graph" {
		return ruleEarliest
	}
	return ruleOffers
}
