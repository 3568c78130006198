package engines

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestEngine13MayHaveMisreadItsFiles(t *testing.T) {
	assert.Equal(t, RarelyMisread, Compare(13, map[string]string{"links.csv": ""}))
	assert.Equal(t, Same, Compare(13, nil))
}

func TestEngine15MayHaveMisreadItsFiles(t *testing.T) {
	assert.Equal(t, RarelyMisread, Compare(15, map[string]string{"links.csv": ""}))
	assert.Equal(t, Same, Compare(15, nil))
}

func TestEngine16MayHaveMisreadItsFiles(t *testing.T) {
	assert.Equal(t, RarelyMisread, Compare(16, map[string]string{"flows.csv": ""}))
	assert.Equal(t, Same, Compare(16, nil))
}

func TestEngine18MayHaveMisreadItsFiles(t *testing.T) {
	assert.Equal(t, RarelyMisread, Compare(18, map[string]string{"links.csv": ""}))
	assert.Equal(t, Same, Compare(18, nil))
}
