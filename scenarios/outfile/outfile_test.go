package outfile

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPublicAPI(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, WriteNew("out", []byte("first")))
	assert.Error(t, CheckNew("out"))
	assert.Error(t, WriteNew("out", nil))
	require.NoError(t, Write("out", []byte("second")))

	f, err := Create("out")
	require.NoError(t, err)
	_, err = Create("out")
	assert.ErrorIs(t, err, ErrBusy)
	f.Abort()

	f, err = Create("out")
	require.NoError(t, err)
	_, err = f.Write([]byte("third"))
	require.NoError(t, err)
	require.NoError(t, f.Commit())
	text, err := os.ReadFile("out")
	require.NoError(t, err)
	assert.Equal(t, "third", string(text))

	assert.NoError(t, (*File)(nil).Commit())
}
