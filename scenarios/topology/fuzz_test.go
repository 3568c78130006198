package topology_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
)

// An embedded file that unpacks to more than a file may have is refused without
// unpacking it all.
func TestPackedBomb(t *testing.T) {
	t.Parallel()
	_, err := topology.Unpack(schema.Pack(make([]byte, topology.MaxTableBytes+1)))
	assert.ErrorContains(t, err, "larger than 64 MiB")
	_, err = topology.Unpack("not base64")
	assert.ErrorContains(t, err, "damaged")
}

func FuzzLinkFile(f *testing.F) {
	f.Add("source,target\n1,2\n")
	f.Add("source,target,latency,loss,bandwidth,queue,direction\na,b,\"{ uniform = { min = \"\"1ms\"\", max = \"\"2ms\"\" } }\",1%,1Mbit/s,3,forward\n")
	f.Add("# x\n\"a\n")
	text := strings.Replace(strings.Replace(scenariotest.Ring, `"ring"`, `"file"`, 1), "nodes = 5", "path = \"l.csv\"", 1)
	f.Fuzz(func(t *testing.T, csv string) {
		s, err := load.File(fstest.MapFS{"x.toml": {Data: []byte(text)}, "l.csv": {Data: []byte(csv)}}, "x.toml")
		if err == nil {
			m, err := topology.New(s)
			require.NoError(t, err)
			require.NotEmpty(t, m.Nodes)
		}
	})
}

// Whatever a contact plan holds, its mesh stands at any time, and contacts of one
// link neither overlap nor touch.
func FuzzContactPlan(f *testing.F) {
	f.Add("source,target,start,end\n1,2,0s,5s\n1,2,7s,9s\n")
	f.Add("source,target,start,end,latency,loss,bandwidth,queue,direction\na,b,1s,2s,5ms,1%,1Mbit/s,3,forward\n")
	f.Add("0 CONN a b up\n12.5 CONN a b down\n")
	f.Add("20\t1\t2\n40\t1\t2\n40\t2\t3\n")
	f.Add("a contact +0 +3600 1 2 10000\na range +0 +3600 1 2 1\n")
	text := strings.Replace(strings.Replace(scenariotest.Ring, `"ring"`, `"contacts"`, 1), "nodes = 5", "path = \"plan\"", 1)
	f.Fuzz(func(t *testing.T, plan string) {
		s, err := load.File(fstest.MapFS{"x.toml": {Data: []byte(text)}, "plan": {Data: []byte(plan)}}, "x.toml")
		if err != nil {
			return
		}
		m, err := topology.New(s)
		require.NoError(t, err)
		last := map[[2]sim.NodeID]clock.Time{}
		for _, c := range m.Contacts {
			ends := [2]sim.NodeID{c.From, c.To}
			require.Less(t, c.Start, c.End)
			if before, known := last[ends]; known {
				require.Greater(t, c.Start, before)
			}
			last[ends] = c.End
		}
		now, err := topology.MeshAt(s, s.Duration/2)
		require.NoError(t, err)
		require.LessOrEqual(t, len(now.Links), len(m.Links))
	})
}
