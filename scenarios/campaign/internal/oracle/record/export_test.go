package record

// Widen makes every event one about all topics.
func Widen(x *Index) {
	x.present = ^Topics(0)
	for block := range x.byTopic {
		all := x.byTopic[block].union(EveryKind)
		for topic := range x.byTopic[block] {
			x.byTopic[block][topic] = all
		}
	}
}
