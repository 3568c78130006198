package routetable

import (
	"encoding/json"
	"errors"
	"fmt"

	"meshsim/sim"
)

// Report is the content of a custom event of type route_changed.
type Report struct {
	Change
	Metric, Seqno string // any JSON, since they are only shown; "" if omitted
}

// Parse reads the detail of a node's event. After an error, the report has NoNode for what could not be read.
func (t *Table) Parse(node sim.NodeID, detail string) (r Report, err error) {
	r.Change = Change{Node: node, Destination: sim.NoNode, Next: sim.NoNode}
	var fields struct{ Destination, Next, Metric, Seqno json.RawMessage }
	if json.Unmarshal([]byte(detail), &fields) != nil {
		return r, errors.New("it is not an object")
	}
	r.Metric, r.Seqno = string(fields.Metric), string(fields.Seqno)
	if r.Destination, err = t.parseNode("destination", fields.Destination); err != nil {
		return r, err
	}
	if isRemoval := string(fields.Next) == "null" || string(fields.Next) == `""`; !isRemoval {
		r.Next, err = t.parseNode("next", fields.Next)
	}
	return r, err
}

func (t *Table) parseNode(field string, value json.RawMessage) (sim.NodeID, error) {
	if value == nil {
		return sim.NoNode, fmt.Errorf("%s is missing", field)
	}
	var name string
	if json.Unmarshal(value, &name) != nil {
		return sim.NoNode, fmt.Errorf("%s must be a node's id, such as %q", field, t.names[0])
	}
	id, isKnown := t.ids[name]
	if !isKnown {
		return sim.NoNode, fmt.Errorf("%s is %.64q, which is not a node's id", field, name)
	}
	return id, nil
}

// Validate checks the numbers in a change, since custom code may report anything.
func (t *Table) Validate(c Change) error {
	switch {
	case !t.Has(c.Destination):
		return fmt.Errorf("destination is %d, which is not a node's number", c.Destination)
	case c.Next != sim.NoNode && !t.Has(c.Next):
		return fmt.Errorf("next is %d, which is not a node's number", c.Next)
	}
	return nil
}

// Reject counts a malformed report. It forgets the route, whose old next hop could close a loop that doesn't exist.
func (t *Table) Reject(c Change, why error) {
	if t.Malformed++; t.Malformed == 1 {
		t.FirstMalformed = fmt.Errorf("in the first one, from %s, %w", t.names[c.Node], why)
	}
	if t.IsReported(c.Node, c.Destination) {
		t.rows[c.Node][c.Destination] = entry{}
	}
}
