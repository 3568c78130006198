package validate_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

// wise is knowledge to build on; its first line is number 6 of sound+wise.
const wise = `[knowledge]
facts = [
  { id = "f2", domain = "sea", known_by = ["n1", "n2"] },
  { id = "f1", known_by = "*", wrong_at = ["n4"] },
]
sources = [{ uri = "https://x", tier = "medium", says = ["f1"] }]
`

const (
	tells  = "[[traffic]]\nrate = \"1/s\"\nkind = \"facts\"\n"
	claims = "[[traffic]]\nrate = \"1/s\"\nkind = \"claims\"\n"
	order  = "[[action]]\nat = \"1s\"\nnode = \"n0\"\n"
)

// What is wrong with knowledge, and with what names it.
func TestBadKnowledge(t *testing.T) {
	t.Parallel()
	const facts, sources = "[[knowledge.facts]]\n", "[[knowledge.sources]]\n"
	for _, c := range []struct{ name, text, want string }{
		{"no id", facts, `x.toml:6: knowledge.facts[0].id: is missing; allowed: a string`},
		{"empty id", facts + "id = \"\"\n", `x.toml:7: knowledge.facts[0].id = "": is not a valid name; allowed: 1 … 100 printable characters`},
		{"id that negates another", facts + "id = \"not f1\"\n", `x.toml:7: knowledge.facts[0].id = "not f1": can't contain spaces or |`},
		{"uri that parts a statement", sources + "uri = \"a|f1\"\n", `x.toml:7: knowledge.sources[0].uri = "a|f1": can't contain spaces or |`},
		{"id twice", wise + facts + "id = \"f1\"\nknown_by = \"n1\"\n", `x.toml:12: syntax: Key 'knowledge.facts' was already created and cannot be used as an array.`},
		{"id and uri twice", facts + "id = \"a\"\n" + facts + "id = \"a\"\n" + sources + "uri = \"u\"\n" + sources + "uri = \"u\"\n",
			`x.toml:9: knowledge.facts[1].id = "a": is already used by knowledge.facts[0]; names must be unique
x.toml:13: knowledge.sources[1].uri = "u": is already used by knowledge.sources[0]; names must be unique`},
		{"unknown nodes", "[knowledge]\nfacts = [\n{ id = \"a\", known_by = [\"n0\", \"m1\"],\n  wrong_at = [\"n1\",\n\"n1\"] }]\n",
			`x.toml:8: knowledge.facts[0].known_by[1] = "m1": is not a node (did you mean "n1"?)
x.toml:10: knowledge.facts[0].wrong_at[1] = "n1": is named twice`},
		{"all and one more", facts + "id = \"a\"\nknown_by = [\"*\", \"n1\"]\n", `x.toml:8: knowledge.facts[0].known_by = ["*", "n1"]: can't combine "*" (all nodes) with other entries; allowed: an id, "honest", "adversaries", { where = {…} }, a list of these, "*", { random = N } or { all_but = [ids] }`},
		{"too many", facts + "id = \"a\"\nknown_by = { random = 6 }\n", `x.toml:8: knowledge.facts[0].known_by = { random = 6 }: is more than the mesh has; allowed: 1 … 5`},
		{"tier", sources + "uri = \"u\"\ntier = \"mediun\"\n", `x.toml:8: knowledge.sources[0].tier = "mediun": is not known (did you mean "medium"?); allowed: unknown low medium high blocked`},
		{"says what is no fact", facts + "id = \"fact1\"\n" + sources + "uri = \"u\"\nsays = [\"fact2\",\n\"fact1\",\n\"fact1\"]\n",
			`x.toml:10: knowledge.sources[0].says[0] = "fact2": is not the id of a fact (did you mean "fact1"?)
x.toml:12: knowledge.sources[0].says[2] = "fact1": is named twice`},
		{"a fact with a problem is one all the same", facts + "id = 3\n" + sources + "uri = \"u\"\nsays = [\"f1\"]\n" + tells + "domain = \"d\"\n", `x.toml:7: knowledge.facts[0].id = 3: is an integer; allowed: a string`},
		{"misspelt knowledge", "[knowlege]\n" + tells + "domain = \"d\"\n", `x.toml:6: knowlege = {…}: is not a key (did you mean "knowledge"?); allowed: version name seed duration epoch ties include assume allow_warnings measure topology link links radio node mobility node_defaults registry routing store mesh handshake trust session memory knowledge traffic fault adversary action expect history each_failure sweep fuzz record files`},
		{"domain", wise + tells + "domain = \"see\"\n", `x.toml:15: traffic[0].domain = "see": is not the domain of a fact (did you mean "sea"?)`},
		{"source", wise + claims + "source = \"https://y\"\n", `x.toml:15: traffic[0].source = "https://y": is not the uri of a source (did you mean "https://x"?)`},
		{"no facts", tells, `x.toml:6: traffic[0]: has no facts to send; add facts to [knowledge]`},
		{"to everyone at once", wise + claims + "to = \"*\"\n", `x.toml:15: traffic[0].to = "*": is a broadcast; allowed with claims: ids, "random", "each"`},
		{"from a file", wise + "[[traffic]]\nkind = \"facts\"\nfile = \"f.csv\"\n", `x.toml:14: traffic[0].file = "f.csv": applies only to the kind messages; allowed with facts: from, to and arrivals`},
		{"source of facts", wise + tells + "source = \"https://x\"\n", `x.toml:15: traffic[0].source = "https://x": applies only to kind claims; allowed: name kind domain from to arrivals phase rate interval size start stop count class deadline file max_hops ack`},
		{"claim", wise + order + "kind = \"claim\"\npeer = \"n1\"\nfact = \"f3\"\nsource = \"x\"\n",
			`x.toml:17: action[0].fact = "f3": is not the id of a fact (did you mean "f2"?)
x.toml:18: action[0].source = "x": is not the uri of a source`},
	} {
		t.Run(c.name, func(t *testing.T) { assertRefused(t, scenariotest.Ring+c.text, c.want) })
	}
}

// What is wrong with the rules of trust, and with what operators do about it.
func TestBadTrust(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, text, want string }{
		{"words", "[trust]\nverify = \"quorun\"\nwarnings = \"first\"\nintroductions = \"all\"\nclaims_overflow = \"drop\"\n",
			`x.toml:7: trust.verify = "quorun": is not known (did you mean "quorum"?); allowed: local_or_quorum local quorum
x.toml:8: trust.warnings = "first": is not known (did you mean "first_hand"?); allowed: first_hand relay none proof
x.toml:9: trust.introductions = "all": is not known; allowed: none tell meet
x.toml:10: trust.claims_overflow = "drop": is not known (did you mean "drop_oldest"?); allowed: drop_oldest drop_newest error block fair`},
		{"bounds", "[trust]\nquorum = 0\nwarners = 0\nintroduction_hops = 256\nverify_timeout = \"0s\"\ndecay = \"0s\"\nintroduction_expire = \"0s\"\nsettle = \"0s\"\nclaims_max = 0\n",
			`x.toml:7: trust.quorum = 0: is out of range; allowed: 1 … 100000
x.toml:8: trust.warners = 0: is out of range; allowed: 1 … 100000
x.toml:9: trust.introduction_hops = 256: is out of range; allowed: 1 … 255
x.toml:10: trust.verify_timeout = "0s": is out of range; allowed: 1ms … 1h
x.toml:11: trust.decay = "0s": is out of range; allowed: 1ms … 8760h
x.toml:12: trust.introduction_expire = "0s": is out of range; allowed: 1ms … 8760h
x.toml:13: trust.settle = "0s": is out of range; allowed: 1ms … 8760h
x.toml:14: trust.claims_max = 0: is out of range; allowed: 1 … 16777216`},
		{"anchors", "[trust]\nanchors = [\"n0\", \"m1\"]\n[node_defaults]\nanchors = [\"n1\", \"n1\"]\n[[node]]\nid = \"n1\"\nanchors = [\"n2\",\n\"n1\"]\n",
			`x.toml:7: trust.anchors[1] = "m1": is not a node (did you mean "n1"?)
x.toml:9: node_defaults.anchors[1] = "n1": is named twice
x.toml:13: node[0].anchors[1] = "n1": is the node itself; an anchor must be another node`},
		{"nobody", order + "kind = \"override\"\n", `x.toml:6: action[0].peer: is missing; allowed: a string`},
		{"a stranger", order + "kind = \"override\"\npeer = \"m1\"\n", `x.toml:10: action[0].peer = "m1": is not a node (did you mean "n1"?)`},
		{"oneself", order + "kind = \"warn\"\npeer = \"n0\"\nsubject = \"n0\"\n",
			`x.toml:10: action[0].peer = "n0": is the same node as node; use a different node
x.toml:11: action[0].subject = "n0": is the same node as peer; use a different node`},
		{"to itself", order + "kind = \"introduce\"\npeer = \"n1\"\nsubject = \"n1\"\n", `x.toml:11: action[0].subject = "n1": is the same node as peer; use a different node`},
		{"human", order + "kind = \"set_human\"\naffect = \"sad\"\nclarity = 101\npressure = -1\nconsent = \"given\"\n",
			`x.toml:10: action[0].affect = "sad": is not known; allowed: calm tense anxious energized neutral
x.toml:11: action[0].clarity = 101: is out of range; allowed: 0 … 100
x.toml:12: action[0].pressure = -1: is out of range; allowed: 0 … 100
x.toml:13: action[0].consent = "given": is not known; allowed: granted limited revoked`},
		{"submit", order + "kind = \"submit\"\npeer = \"n1\"\ntype = \"A B\"\nsize = -1\npayload = \"[1]\"\n",
			`x.toml:11: action[0].type = "A B": is not a valid message type; allowed: 1 … 64 printable ASCII characters without spaces
x.toml:12: action[0].size = -1: is out of range; allowed: 0 … 1073741824
x.toml:13: action[0].payload = "[1]": is not a valid payload (a JSON object): not an object; allowed: {…}`},
	} {
		t.Run(c.name, func(t *testing.T) { assertRefused(t, scenariotest.Ring+c.text, c.want) })
	}
}

// assertRefused checks that a text is refused in these words; suggestions that they do
// not mention are not looked at.
func assertRefused(t *testing.T, text, want string) {
	t.Helper()
	_, err := load.Bytes([]byte(text), "x.toml")
	require.Error(t, err)
	got := strings.Split(err.Error(), "\n")
	for i, line := range strings.Split(want, "\n") {
		if i < len(got) && !strings.Contains(line, "did you mean") {
			got[i], _, _ = strings.Cut(got[i], " (did you mean")
		}
	}
	assert.Equal(t, want, strings.Join(got, "\n"))
}

// Entries and inline tables are the same knowledge, and it is written as entries.
func TestKnowledgeIsWritten(t *testing.T) {
	t.Parallel()
	inline, err := load.Bytes([]byte(scenariotest.Ring+wise+tells), "x.toml")
	require.NoError(t, err)
	const entries = `
[[knowledge.facts]]
id = "f2"
domain = "sea"
known_by = ["n1", "n2"]

[[knowledge.facts]]
id = "f1"
known_by = "*"
wrong_at = "n4"

[[knowledge.sources]]
uri = "https://x"
tier = "medium"
says = ["f1"]
`
	assert.Contains(t, string(inline.TOML()), "[knowledge]\n"+entries)
	apart, err := load.Bytes([]byte(scenariotest.Ring+entries+tells), "x.toml")
	require.NoError(t, err)
	assert.Equal(t, inline.Knowledge, apart.Knowledge)
	nobody, err := load.Bytes([]byte(scenariotest.Ring+"[knowledge]\nfacts = [{ id = \"f1\", known_by = [], wrong_at = [] }]\n"), "x.toml")
	require.NoError(t, err)
	assert.Equal(t, []schema.Fact{{ID: "f1", Domain: "general"}}, nobody.Knowledge.Facts)
	assert.NotContains(t, strings.Join(edit.FeaturesOf(nobody), " "), "knowledge.facts.known_by")
}

// Of what nothing can come is worth a warning, and none where something may.
func TestTrustWithoutEffect(t *testing.T) {
	t.Parallel()
	const (
		meet   = "[handshake]\nauto = \"all\"\n"
		strict = "[trust]\nverify = \"quorum\"\nquorum = 4\n"
		useful = "[[knowledge.facts]]\nid = \"f1\"\nknown_by = \"*\"\nwrong_at = [\"n3\", \"n4\"]\n" + tells
		made   = "[[action]]\nat = \"1s\"\nnode = \"n0\"\nkind = \"claim\"\npeer = \"n1\"\nfact = \"f1\"\n"
	)
	for text, want := range map[string]string{
		wise + made:          "",
		meet + wise + tells:  `x.toml:14: warning: traffic[0]: can never convince the destination for 8 of the 20 ordered pairs (40 %) whose source knows a fact, such as n0 → n4, where the destination can't verify any of the source's facts (if intended, add an expectation on trust.levels.trusted)`,
		meet + wise + claims: "",
		wise + tells:         `x.toml:12: warning: traffic[0]: can't convince any node, because the scenario has no handshakes or anchors (if intended, add an expectation on trust.levels.trusted)`,
		wise + claims:        `x.toml:12: warning: traffic[0]: can't convince any node, because the scenario has no handshakes or anchors (if intended, add an expectation on claims.pending)`,
		wise + tells + "[[expect]]\nat_end = \"trust.levels.trusted < 1\"\n": "",
		"[node_defaults]\nanchors = [\"n1\"]\n" + wise + tells:               `x.toml:14: warning: traffic[0]: can never convince the destination for 16 of the 20 ordered pairs (80 %) whose source knows a fact, such as n0 → n1, which never complete a handshake (if intended, add an expectation on trust.levels.trusted)`,
		"[[knowledge.facts]]\nid = \"a\"\n" + meet + tells:                   `x.toml:6: warning: knowledge.facts[0]: is not known to any node; set known_by or wrong_at`,
		meet + useful + strict:                                                   `x.toml:17: warning: trust.quorum = 4: can never be reached: apart from its proposer, each fact is known to at most 2 of the nodes (if intended, add an expectation on trust.levels.trusted)`,
		meet + useful + strings.Replace(strict, "4", "2", 1):                     `x.toml:12: warning: traffic[0]: can never convince the destination for 20 of the 20 ordered pairs (100 %) whose source knows a fact, such as n0 → n1, where the destination can't verify any of the source's facts (if intended, add an expectation on trust.levels.trusted)`,
		order + "kind = \"submit\"\npeer = \"n1\"\ntype = \"LIP_FETCH\"\n":       `x.toml:11: warning: action[0].type = "LIP_FETCH": is reserved for the mesh protocols, so receivers reject these messages (if intended, add an expectation on drops.unknown_type)`,
		order + "kind = \"submit\"\npeer = \"n1\"\npayload = '{\"a\":[true]}'\n": "",
	} {
		text = strings.Replace(text, `tier = "medium", `, "", 1) // no claim cites the source
		s, err := load.Bytes([]byte(scenariotest.Ring+text), "x.toml")
		require.NoError(t, err, text)
		var got []string
		for _, w := range run.InputWarnings(s) {
			got = append(got, w.String())
		}
		assert.Equal(t, want, strings.Join(got, "\n"), text)
	}
}
