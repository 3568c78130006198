package program

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestMalformedHistoryEntries(t *testing.T) {
	for entry, want := range map[string]string{
		`{"type":"ok","id":1}`:                            "allowed: call, return, fail",
		`{"type":"fail"}`:                                 "needs an id",
		`{"type":"fail","id":-1}`:                         "needs an id",
		`{"type":"call","id":1}`:                          "a call without op",
		`{"type":"return","id":1,"args":[]}`:              "has op or args",
		`{"type":"call","id":1,"op":"get","result":null}`: "has a result",
	} {
		a, err := parseAnswer([]byte(`{"history":[` + entry + `]}`))
		require.NoError(t, err)
		assert.ErrorContains(t, new(Host).resolve(a, nil), want, entry)
	}
}
