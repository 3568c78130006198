package scenariotest

import (
	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios/schema"
)

// StoreStrategies are the strategies that store, carry and forward messages.
var StoreStrategies = func() (names []string) {
	for _, s := range strategy.All() {
		if s.Stores {
			names = append(names, s.Name)
		}
	}
	return names
}()

// ferryContacts lets the ferry take messages from a to b. Later it meets a and c, and c meets b.
// The island meets a only at the start.
const ferryContacts = `source,target,start,end
a,island,0s,100ms
a,ferry,2s,3s
ferry,b,5s,6s
a,ferry,7s,7.5s
ferry,c,7s,8s
c,b,8.5s,9s
`

// Ferry returns a scenario of ten seconds with a contact plan, a strategy and further keys.
func Ferry(t TestingT, strategy, text string) *schema.Scenario {
	return MustParse(t, `topology = { kind = "contacts", path = "ferry.csv" }
link.latency = "10ms"
routing.strategy = "`+strategy+"\"\n"+text, "ferry.csv", ferryContacts)
}

// BusyFerry is a Ferry in which messages are delivered, evicted and lost, expire, and wait at the end.
func BusyFerry(t TestingT, strategy string) *schema.Scenario {
	broadcasts := ""
	if strategy == "epidemic" {
		broadcasts = `, { from = "a", to = "*", arrivals = "periodic", interval = "2s" }`
	}
	return Ferry(t, strategy, `link.loss = "5%"
store = { size = 6, lifetime = "6s", retry = "100ms" }
fault = [{ kind = "crash", nodes = "c", at = "9.2s", until = "9.3s", lose = "state" }]
traffic = [
  { from = "a", to = "b", arrivals = "periodic", interval = "500ms", deadline = "4s" },
  { from = "island", to = "c", arrivals = "periodic", interval = "3s", start = "1s" },
  { from = "c", to = "a", arrivals = "periodic", interval = "4s" },
  { kind = "requests", type = "ASK", from = "b", to = "ferry", arrivals = "periodic", interval = "2700ms" }`+broadcasts+"]")
}
