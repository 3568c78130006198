package rules

import "strings"

// syncText is a message of the shared memory.
type syncText struct {
	Log      uint64 `json:"log"`
	Position uint64 `json:"position"`
	Since    uint64 `json:"since"`
	End      uint64 `json:"end"`
	Limit    uint64 `json:"limit"`
	Count    uint64 `json:"chunk_size"`
	Records  string `json:"records"` // their ids, separated by spaces
}

// memoryText adds the size of each record, in bytes.
type memoryText struct {
	syncText
	sizes []int
}

func (t *memoryText) read(j *jsonReader) {
	size := len(j.value.Raw)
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
		case "chunk_size":
			t.Count = j.uint()
		case "id":
			t.Records, t.sizes = j.string(), []int{size}
		case "chunk":
			t.Records = strings.Join(readList(j, func(j *jsonReader) string {
				t.sizes = append(t.sizes, len(j.value.Raw))
				return readMember(j, "id", (*jsonReader).string)
			}), " ")
		}
	}
}
