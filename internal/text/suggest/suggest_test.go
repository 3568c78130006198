package suggest

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWord(t *testing.T) {
	known := []string{"kind", "type", "max_hops", "lie", "topology", "traffic.delivery_ratio"}
	for word, want := range map[string]string{
		"TTL": "max_hops", "liar": "lie", "Type": "type", "knid": "kind", "hops": "max_hops", "topo": "topology",
		"pdr": "traffic.delivery_ratio", "delivry_ratio": "traffic.delivery_ratio",
		"protocol": "", "to": "", "": "", "banana": "",
	} {
		assert.Equal(t, want, Word(word, known), word)
	}
}

func TestRange(t *testing.T) {
	for text, want := range map[string]string{"n0-n19": "n0 n19", "n0..9": "n0 n9", "r-1-r-5": "r-1 r-5", "a1-b2": " ", "n1": " "} {
		first, last, _ := Range(text)
		assert.Equal(t, want, first+" "+last, text)
	}
}
