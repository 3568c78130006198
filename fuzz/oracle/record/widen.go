package record

// WidenTopics puts every event into every topic. Only tests call it, but in a test file it would make Go
// compile all reference models again.
func (r *Run) WidenTopics() {
	r.findClocks() // the record's own tables need the true topics
	r.findActions()
	r.shared = nil
	x := &r.Index
	x.present = ^Topics(0)
	for block := range x.byTopic {
		all := x.byTopic[block].union(EveryKind)
		for topic := range x.byTopic[block] {
			x.byTopic[block][topic] = all
		}
	}
}
