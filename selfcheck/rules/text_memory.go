package rules

import (
	"strings"

	"github.com/tidwall/gjson"
)

// syncText is a message of the shared memory.
type syncText struct {
	Log      uint64 `json:"log"`
	Position uint64 `json:"position"`
	Since    uint64 `json:"since"`
	End      uint64 `json:"end"`
	Limit    uint64 `json:"limit"`
	Sum      uint32 `json:"sum"`
	Count    uint64 `json:"chunk_size"`
	Records  string `json:"records"` // their ids, separated by spaces
}

func (t *syncText) read(object gjson.Result) {
	for key, v := range object.ForEach {
		switch key.Str {
		case "end":
			t.End = v.Uint()
		case "limit":
			t.Limit = v.Uint()
		case "log":
			t.Log = v.Uint()
		case "position":
			t.Position = v.Uint()
		case "sum":
			t.Sum = uint32(v.Uint())
		case "since":
			t.Since = v.Uint()
		case "chunk_size":
			t.Count = v.Uint()
		case "id":
			t.Records = v.Str
		case "chunk":
			var ids []string
			for _, record := range v.Array() {
				ids = append(ids, record.Get("id").Str)
			}
			t.Records = strings.Join(ids, " ")
		}
	}
}
