package rules

// syncText is a sync request or its response.
type syncText struct {
	End, Limit, Log, Position, Since uint64
	Chunk                            []string // ids of the records
}

func (t *syncText) read(j *jsonReader) {
	for key := range j.members {
		switch key {
		case "end":
			t.End = j.uint()
		case "limit":
			t.Limit = j.uint()
		case "log":
			t.Log = j.uint()
		case "position":
			t.Position = j.uint()
		case "since":
			t.Since = j.uint()
		case "chunk":
			t.Chunk = readList(j, readID)
		}
	}
}
