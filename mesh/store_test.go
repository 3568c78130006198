package mesh

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestStoreCopiesValues(t *testing.T) {
	var s Store
	value := []byte("abc")
	s.Set("k", value)
	value[0] = 'x'
	got, _ := s.Get("k")
	got[1] = 'x'
	for _, got := range s.Scan("") {
		got[2] = 'x'
	}
	got, _ = s.Get("k")
	assert.Equal(t, "abc", string(got))

	s.Set("empty", nil)
	_, ok := s.Get("empty")
	assert.True(t, ok)
	s.Delete("empty")
	_, ok = s.Get("empty")
	assert.False(t, ok)
}

func TestStoreScansInOrder(t *testing.T) {
	var s Store
	for _, key := range []string{"log/3", "vote", "log/1", "log/4", "log", "log/2"} {
		s.Set(key, nil)
	}
	var keys []string
	for key := range s.Scan("log/") {
		keys = append(keys, key)
		s.Delete("log/3")
		s.Set("log/9", nil)
	}
	assert.Equal(t, []string{"log/1", "log/2", "log/4"}, keys)
}

func TestStoreLimit(t *testing.T) {
	var s Store
	s.Set("a", make([]byte, MaxStoreSize-4))
	s.Set("b", []byte("12"))
	s.Set("b", []byte("34")) // frees the old value
	assert.PanicsWithValue(t, "mesh: the store would hold 67108865 bytes; allowed: at most 67108864", func() { s.Set("c", nil) })
	s.Delete("a")
	s.Delete("a")
	assert.Equal(t, 3, s.Size())
}

func TestBytesOf(t *testing.T) {
	data := []byte{0, 0xFF, '"'}
	p := NewBytes(data)
	data[0] = 1
	got, _ := BytesOf(p)
	got[1] = 1
	assert.Equal(t, `{"base64":"AP8i"}`, string(p.AppendJSON(nil)))
	assert.EqualValues(t, 3, p.Size())

	for _, other := range []Payload{nil, RawPayload(`{}`), RawPayload(`{"base64":"!"}`), RawPayload(`{"base64":"AP8i","more":"AP8i"}`)} {
		_, ok := BytesOf(other)
		assert.False(t, ok, "%s", other)
	}
}

// FuzzBytes checks that bytes survive the JSON that programs and the wire format use.
func FuzzBytes(f *testing.F) {
	f.Add([]byte{})
	f.Add([]byte{0xFB, 0xFF, 0xFE, 0})
	f.Fuzz(func(t *testing.T, data []byte) {
		BytesOf(RawPayload(data)) // must not panic
		p := NewBytes(data)
		open, err := ParseOpenPayload(p.AppendJSON(nil), -1)
		require.NoError(t, err)
		got, ok := BytesOf(open)
		require.True(t, ok)
		assert.Equal(t, string(data), string(got))
		assert.Equal(t, p.Code(), open.Code())
	})
}
