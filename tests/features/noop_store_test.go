package features_test

import (
	"fmt"
	"testing/fstest"
)

// carried has the contacts of carriedPlan. Node a sends three messages to d at 35, 36 and 37 s,
// which b can take at 40 s and deliver at 50 s.
const carried = `duration = "60s"
topology = { kind = "contacts", path = "carried.csv" }
node = [{ id = "b" }]
routing = { strategy = "epidemic" }
traffic = [{ from = "a", to = "d", arrivals = "periodic", start = "35s", interval = "1s", count = 3, size = 100 }]
`

// carriedPlan returns contacts of 2 s each. Before 35 s, a has met d twice, and b has met d once,
// more recently. Only b has met d after d met e.
func carriedPlan() *fstest.MapFile {
	text := "source,target,start,end\n"
	for _, c := range []struct {
		x, y string
		at   int
	}{{"a", "d", 10}, {"a", "d", 20}, {"d", "e", 25}, {"b", "d", 30}, {"a", "b", 40}, {"b", "d", 50}} {
		text += fmt.Sprintf("%[1]s,%[2]s,%[3]ds,%[4]ds\n%[2]s,%[1]s,%[3]ds,%[4]ds\n", c.x, c.y, c.at, c.at+2)
	}
	return &fstest.MapFile{Data: []byte(text)}
}

// prophetKeeps makes a's second encounter with d count fully, so that a keeps its messages.
var prophetKeeps = sets(`routing.strategy="prophet"`, `store.prophet.typical="10s"`)

var storeNoops = []noop{
	{"routing.strategy=epidemic", carried, nil, "traffic.delivered == 3", sets(`routing.strategy="flood"`)},
	{"routing.strategy=spray_and_wait", carried, sets(`routing.strategy="spray_and_wait"`, `store.copies=1`), "store.held == 3", sets(`routing.strategy="epidemic"`)},
	{"routing.strategy=prophet", carried, prophetKeeps, "store.held == 3", sets(`routing.strategy="epidemic"`)},
	{"routing.strategy=contact_graph", carried, sets(`routing.strategy="contact_graph"`), "traffic.delivered == 3 && store.held == 0", sets(`routing.strategy="epidemic"`)},

	{"store.size", carried, sets(`store.size=2`), "traffic.delivered == 2", sets(`store.size=3`)},
	{"node.store", carried, sets(`node[0].store=2`), "traffic.delivered == 2", sets(`node[0].store=3`)},
	{"store.drop=oldest", carried, sets(`store={size=1,lifetime="14500ms",drop="oldest"}`), "traffic.delivered == 1", sets(`store.drop="newest"`)},
	{"store.drop=newest", carried, sets(`store={size=1,lifetime="14500ms",drop="newest"}`), "traffic.delivered == 0", sets(`store.drop="oldest"`)},
	{"store.lifetime", carried, sets(`store.lifetime="14500ms"`), "traffic.delivered == 2", sets(`store.lifetime="1m"`)},
	{
		"store.retry", carried, sets(`store.retry="1s"`, `fault=[{kind="link_set",at="39s",until="40500ms",links=["a-b"],set={loss="100%"}}]`),
		"traffic.delivered == 3", sets(`store.retry="3s"`),
	},
	{"store.copies", carried, sets(`routing.strategy="spray_and_wait"`, `store.copies=2`), "traffic.delivered == 3", sets(`store.copies=1`)},

	{"store.prophet.first", carried, prophetKeeps, "store.held == 3", sets(`store.prophet.first=1`)},
	{"store.prophet.encounter", carried, prophetKeeps, "store.held == 3", sets(`store.prophet.encounter=0`)},
	{"store.prophet.threshold", carried, prophetKeeps, "store.held == 3", sets(`store.prophet.threshold=0.6`)},
	{"store.prophet.delta", carried, prophetKeeps, "store.held == 3", sets(`store.prophet.delta=0.6`)},
	{"store.prophet.gamma", carried, prophetKeeps, "store.held == 3", sets(`store.prophet.gamma=0.01`)},
	{"store.prophet.unit", carried, prophetKeeps, "store.held == 3", sets(`store.prophet.unit="10ms"`)},
	{"store.prophet.typical", carried, prophetKeeps, "store.held == 3", sets(`store.prophet.typical="8000h"`)},
	{"store.prophet.exchange", carried, prophetKeeps, "control_bytes.store < 5000", sets(`store.prophet.exchange="100ms"`)},
	{"store.prophet.beta", carried, sets(`routing.strategy="prophet"`, `traffic[0].to="e"`), "store.held > 3", sets(`store.prophet.beta=0`)},
}
