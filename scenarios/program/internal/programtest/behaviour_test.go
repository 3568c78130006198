package programtest

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"
	"time"

	"meshsim/tests/testsize"
)

// asProgram is the first argument by which the test binary becomes a program that is a
// node. The second one is its behaviour.
const asProgram = "as-program"

func TestMain(m *testing.M) {
	if len(os.Args) > 2 && os.Args[1] == asProgram {
		behave(behaviours[os.Args[2]])
		return
	}
	testsize.Main(m, os.LookupEnv)
}

type question struct {
	Type, ID, Tag, From  string
	Now, Mono            int64
	Incarnation, Request int
	Lose                 string
	State, Store, Params json.RawMessage
	Message              json.RawMessage
	Neighbours           []struct{ ID string }
	Verified             bool
	RSSI                 int `json:"rssi_mdb"`
	SNR                  int `json:"snr_mdb"`
	Envelope             struct {
		ID, Type, Origin, Destination string
		Hops                          []string
		Payload                       json.RawMessage
	}
}

// behaviour answers a question.
type behaviour func(q *question) string

func behave(answer behaviour) {
	in := bufio.NewReader(os.Stdin)
	for {
		line, err := in.ReadBytes('\n')
		q := new(question)
		if err != nil || json.Unmarshal(line, q) != nil {
			return
		}
		if q.Type == "stop" {
			fmt.Print(farewells[os.Args[2]])
			return
		}
		fmt.Println(answer(q))
	}
}

// farewells is the output of some behaviours in response to stop.
var farewells = map[string]string{"answers-stop": "{}\nbye\n", "answers-stop-twice": "{}\n{}\n", "numbered-stray-last": "{}\n"}

// numbered makes a behaviour echo the request number.
func numbered(answer behaviour) behaviour {
	return func(q *question) string {
		return strings.Replace(fmt.Sprintf(`{"request":%d,%s`, q.Request, answer(q)[1:]), ",}", "}", 1)
	}
}

// strayAt prints a stray line at one question, and is slow from then on, so that no answer is
// there yet when the next question is asked.
func strayAt(typ string) behaviour {
	var pause time.Duration
	return func(q *question) string {
		if q.Type == typ && q.Incarnation <= 1 && pause == 0 {
			fmt.Println("{}")
			pause = 100 * time.Millisecond
		}
		time.Sleep(pause)
		return "{}"
	}
}

// onDeliver answers {} to everything but a delivery.
func onDeliver(answer behaviour) behaviour {
	return func(q *question) string {
		if q.Type != "deliver" {
			return "{}"
		}
		return answer(q)
	}
}

func always(text string) behaviour { return onDeliver(func(*question) string { return text }) }

// keeping keeps what it gets for a second. now and then are what it sends at once and after
// that, with ID for the id of the envelope.
func keeping(now, then string) behaviour {
	return func(q *question) string {
		switch q.Type {
		case "deliver":
			answer := `{"keep":true,"timers":[{"tag":ID,"after":1000000000}],"send":` + now + "}"
			return strings.ReplaceAll(answer, "ID", strconv.Quote(q.Envelope.ID))
		case "timer":
			return strings.ReplaceAll(`{"send":`+then+"}", "ID", strconv.Quote(q.Tag))
		}
		return "{}"
	}
}

var (
	near  []string // neighbours, after the start
	seen  = map[string]bool{}
	count int
)

var behaviours = map[string]behaviour{
	"storing": storing,
	// echo sends back what it gets, and counts it in its state.
	"echo": func(q *question) string {
		switch q.Type {
		case "start":
			json.Unmarshal(q.State, &count)
			return fmt.Sprintf(`{"report":{"lives":%d,"remembered":%d}}`, q.Incarnation, count)
		case "deliver":
			count++
			return fmt.Sprintf(`{"state":%d,"report":{"pings":%d},"send":[{"envelope":{"type":"ECHO","destination":%q,"payload":{"half":0.5,"none":null},"class":"echoes"}}]}`, count, count, q.Envelope.Origin)
		case "tell":
			return fmt.Sprintf(`{"events":[{"event_type":"told","payload":%s}]}`, q.Message)
		}
		return "{}"
	},
	// flood is a node that passes on everything that it has not seen to all neighbours.
	"flood": func(q *question) string {
		switch q.Type {
		case "start":
			for _, n := range q.Neighbours {
				near = append(near, n.ID)
			}
		case "deliver", "submit":
			e := &q.Envelope
			if seen[e.ID] {
				return `{"drop":"duplicate"}`
			}
			if seen[e.ID] = true; e.Destination == os.Getenv("MESHSIM_NODE") || len(e.Hops) >= 8 {
				return "{}"
			}
			to, _ := json.Marshal(near)
			return fmt.Sprintf(`{"send":[{"id":%q,"to":%s}]}`, e.ID, to)
		}
		return "{}"
	},
	"later":         keeping(`[]`, `[{"id":ID,"to":"n2"}]`),
	"later-to-each": keeping(`[]`, `[{"id":ID,"to":"n0"},{"id":ID,"to":"n2"}]`),
	"back-then-on":  keeping(`[{"id":ID,"to":"n0"}]`, `[{"id":ID,"to":"n2"}]`),
	"gives-up":      keeping(`[]`, `[{"id":ID,"to":[]}]`),

	"radiates":            relaying(`{"window":4,"repeats":2,"repeat_after":100000000,"delay":200000000}`, false),
	"radiates-carelessly": relaying(`{}`, true),
	"radiates-later":      keeping(`[]`, `[{"id":ID,"to":["*"]}]`),
	"listens":             onDeliver(func(q *question) string { return fmt.Sprintf(`{"report":{"rssi":%d}}`, q.RSSI) }),
	"air-negative":        relaying(`{"repeats":-1}`, false),
	"air-typo":            relaying(`{"windw":1}`, false),
	"air-unicast":         keeping(`[{"id":ID,"to":"n2","air":{}}]`, `[]`),
	"star-and-more":       keeping(`[{"id":ID,"to":["n2","*"]}]`, `[]`),
	"star-twice":          keeping(`[{"id":ID,"to":"n2"},{"id":ID,"to":"*"}]`, `[]`),
	"cancels-junk":        always(`{"cancel":["x"]}`),

	"says-cip":    says("HELLO", `{"cip":"1.0","type":"HELLO",`+head+`,"payload":{"session_nonce":"AAAA","challenge":"BBBB"}}`),
	"says-hcp":    says("HCP_HELLO", `{"hcp":"1.0","type":"HCP_HELLO",`+head+`,"payload":{"consent_scope":[]},"state":{"human":{"presence":"focused","affect":"calm","clarity":80,"pressure":5,"intent":"","consent":"granted"}}}`),
	"says-lip":    says("LIP_EVIDENCE", `{"lip":"1.0","type":"LIP_EVIDENCE",`+head+`,"payload":{"claims":["it rains"],"confidence":0.7},"source":{"uri":"u:x","trust_tier":"low","retrieved_at":"2025-01-01T00:00:00Z"}}`),
	"says-memory": says("PUSH_REFLECTION", `{"id":"r1","text":"x","author":"n3"}`),

	"stray":                strayAt("deliver"),
	"stray-first":          strayAt("start"),
	"numbered-stray":       numbered(strayAt("deliver")),
	"numbered-stray-first": numbered(strayAt("start")),
	"numbered-stray-last":  numbered(always("{}")),
	"plain":                always(`{"state":1}`),
	"numbered":             numbered(always(`{"state":1}`)),
	"answers-stop":         always(`{"state":1}`),
	"answers-stop-twice":   always("{}"),
	"misnumbered":          always(`{"request":1}`),
	"no-newline":           onDeliver(func(*question) string { fmt.Print(`{"state":1}`); time.Sleep(time.Hour); return "" }),
	"stops-reading":        func(*question) string { fmt.Println("{}"); time.Sleep(time.Hour); return "" },
	"dies-silently":        onDeliver(func(*question) string { fmt.Fprint(os.Stderr, "\a\n\a\n"); os.Exit(3); return "" }),

	"silent":  onDeliver(func(*question) string { time.Sleep(time.Hour); return "" }),
	"mute":    func(*question) string { time.Sleep(time.Hour); return "" },
	"dies":    onDeliver(func(*question) string { fmt.Fprintln(os.Stderr, "first\nKeyError: 'n0'"); os.Exit(3); return "" }),
	"talks":   always("{}\n{}"),
	"prints":  always("here I am"),
	"empty":   always(""),
	"list":    always("[]"),
	"typo":    always(`{"sned":[]}`),
	"two":     always("{} {}"),
	"nan":     always(`{"report":{"x":NaN}}`),
	"huge":    onDeliver(func(*question) string { return strings.Repeat("x", 17<<20) }),
	"says":    always(`{"error":"the ledger is corrupt"}`),
	"nowhere": always(`{"send":[{"envelope":{"type":"X","destination":"mars"}}]}`),
	"badsurr": always(`{"send":[{"envelope":{"type":"X","destination":"n0","payload":{"a":"\ud800"}}}]}`),
	"reason":  always(`{"drop":"tired"}`),
	"past":    always(`{"timers":[{"tag":1,"after":-5}]}`),
	"when":    always(`{"timers":[{"tag":1}]}`),
	"seconds": always(`{"timers":[{"tag":1,"after":1.5}]}`),
	"truth":   always(`{"report":{"done":true}}`),
	"again":   always(`{"send":[{"envelope":{"type":"X","destination":"n0"}}],"state":"\",{","send":[]}`),
	"choosy":  always(`{"types":["A"]}`),
	"drops":   func(*question) string { return `{"drop":"duplicate"}` },
	"keeps":   func(*question) string { return `{"keep":true}` },
	"spaces":  always(` { "state": {"send":1, "a":"\\"}, "send": [], "report": {"state": 1} } `),
	"loops":   func(q *question) string { return `{"timers":[{"tag":"a","after":0}]}` },
	// far sends to a node that is no neighbour.
	"far": always(`{"send":[{"to":"n3","envelope":{"type":"X","destination":"n3"}}]}`),
	// forges sends on what it does not hold.
	"forges": always(`{"send":[{"to":"n1","id":"00000000-0000-4000-8000-000000000000"}]}`),
	// orphans dies, and leaves a process that holds its stdout open.
	"orphans": onDeliver(func(*question) string {
		child := exec.Command("sleep", "1234.5")
		child.Stdout, child.Stderr = os.Stdout, os.Stderr
		child.Start()
		os.Exit(3)
		return ""
	}),
	// archive announces itself, and answers each request with the first of its 100 records.
	"archive": func(q *question) string {
		if q.Type == "start" {
			return `{"types":["SYNC_GRAPH_REQUEST"],"send":[{"to":"n2","envelope":{"type":"ANNOUNCE","destination":"*","payload":{"peer_id":"n3","address":"ws://n3:8765"}}}]}`
		}
		var request struct{ Limit int }
		if json.Unmarshal(q.Envelope.Payload, &request) != nil {
			return "{}"
		}
		var records []string
		for i := range min(request.Limit, 100) {
			records = append(records, fmt.Sprintf(`{"id":"r%d","author":"n3","text":"x"}`, i))
		}
		return fmt.Sprintf(`{"send":[{"to":"n2","envelope":{"type":"SYNC_GRAPH_CHUNK","destination":%q,"payload":{"chunk":[%s],"chunk_size":%d}}}]}`, q.Envelope.Origin, strings.Join(records, ","), len(records))
	},
	// children leaves a process behind, which holds its stderr open.
	"children": func(q *question) string {
		if q.Type == "start" {
			child := exec.Command("sleep", "1234.5")
			child.Stderr = os.Stderr
			if err := child.Start(); err != nil {
				return fmt.Sprintf(`{"error":%q}`, err.Error())
			}
			return fmt.Sprintf(`{"report":{"child":%d}}`, child.Process.Pid)
		}
		return "{}"
	},
}
