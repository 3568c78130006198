package campaign

import (
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

func TestAvailableMemory(t *testing.T) {
	root := fstest.MapFS{}
	for _, step := range []struct {
		file, text string
		want       int64
	}{
		{"proc/meminfo", "MemTotal: 90 kB\nMemAvailable:    10 kB\n", 10240},
		{"proc/self/cgroup", "4:memory:/old\n0::/job/step\n", 10240},
		{"sys/fs/cgroup/job/step/memory.max", "max\n", 10240},
		{"sys/fs/cgroup/job/memory.max", "5000\n", 5000},
		{"sys/fs/cgroup/memory/old/memory.limit_in_bytes", "4000\n", 4000},
	} {
		root[step.file] = &fstest.MapFile{Data: []byte(step.text)}
		assert.Equal(t, step.want, availableMemory(root), step.file)
	}
}

func TestWorkersFitInMemory(t *testing.T) {
	c := &Campaign{Scenario: (*scenarios.Scenario)(&schema.Scenario{}), Oracles: []Oracle{{Name: "own"}}, usage: &usage{}}
	assert.Equal(t, 1, c.fittingWorkers(1<<20, 16))
	assert.Equal(t, 3, c.fittingWorkers(4<<30, 16))
	c.usage.add(5000, time.Second)
	assert.Equal(t, 16, c.fittingWorkers(4<<30, 16), "the runs turn out to be short")

	unrecorded := &Campaign{Scenario: (*scenarios.Scenario)(&schema.Scenario{}), usage: &usage{}}
	assert.Equal(t, 10, unrecorded.fittingWorkers(4<<30, 16))
}

func TestPaceSharesTheTimeBetweenSeeds(t *testing.T) {
	c := &Campaign{Deadline: time.Now(), usage: &usage{}}
	c.usage.add(800_000, 8*time.Second)
	c.pace(100, 2, 100*time.Second)
	assert.Equal(t, 200_000, c.eventLimit())
	c.pace(2, 2, 100*time.Second)
	assert.Equal(t, DefaultMaxEvents, c.eventLimit())
}
