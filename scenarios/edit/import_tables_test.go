package edit_test

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

const (
	ranged = "topology.range=3km"
	lora   = "radio.preset=long_fast"
	field  = ranged + " " + lora
)

// importAll imports pairs of names and texts, and returns the scenario and all that was said.
func importAll(set string, assume []string, files ...string) (s *schema.Scenario, said string) {
	var names []string
	for i := 0; i < len(files); i += 2 {
		names = append(names, files[i])
	}
	s, err := edit.ImportFiles(scenariotest.Files(files...), names, scenarios.WithSet(strings.Fields(set)...), schema.WithAssume(assume...))
	if err != nil {
		return nil, err.Error()
	}
	return s, fmt.Sprint(s.Origin().Notes)
}

// linksOf lists the directions of a mesh's links, with the path losses of those between radios.
func linksOf(t *testing.T, s *schema.Scenario) string {
	m, err := topology.New(s)
	require.NoError(t, err)
	var all []string
	for _, l := range m.Links {
		text := m.Nodes[l.From].ID + ">" + m.Nodes[l.To].ID
		if _, given := s.Topology.Kind.(schema.FieldTopology); l.Radio && !given {
			text += "=" + schema.Decibels(l.PathLoss).String()
		}
		all = append(all, text)
	}
	return strings.Join(all, " ")
}

// retyped returns a table with other separators, titles, line endings and encodings.
func retyped(text string) []string {
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	_, _ = w.Write([]byte(text))
	_ = w.Close()
	german := regexp.MustCompile(`(\d)\.(\d)`).ReplaceAllString(strings.ReplaceAll(text, ",", ";"), "$1,$2")
	return []string{
		text, packed.String(), "\uFEFF" + strings.ReplaceAll(german, "\n", "\r\n"), "Survey of Münster\n\n" + text,
		"\xFF\xFE" + strings.Join(strings.Split(strings.ReplaceAll(text, ",", "\t"), ""), "\x00") + "\x00",
	}
}

func TestRadioLinkTables(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const ab = "p>q=120.5dB q>p=120.5dB"
	for text, want := range map[string]string{
		"source,target,path_loss\np,q,120.5\nq,r,165\n":                         ab,
		"From,To,Path Loss (dB)\np,q,120.5\nq,r,\n":                             ab,
		"Site A,Site B,Loss (dB)\np,q,120.5 dB\n":                               ab,
		"tx,rx,rssi,snr\np,q,-110,3.5\nq,p,-112,2\n":                            "p>q=130dB q>p=132dB",
		"tx,rx,rssi\np,q,-100.5\nq,p,\n":                                        "p>q=120.5dB",
		"from,to,RSSI A->B,RSSI B->A\np,q,-110,-112\n":                          "p>q=130dB q>p=132dB",
		"sender,receiver,RSSI (dBm)\np,q,-100\np,q,-101\n":                      ab,
		"tx,rx,rssi,tx_power,rx_gain\np,q,-103.5,14,3\n":                        ab,
		"node,neighbour,attenuation,wired\np,q,120.5,no\nq,r,,yes\n":            ab + " q>r r>q",
		"source,target,path_loss,direction\np,q,120.5,forward\nq,p,170,forward": "p>q=120.5dB",
	} {
		for _, saved := range retyped(text) {
			imported, said := importAll(lora, nil, "l.csv", saved)
			require.NotNil(t, imported, "%q: %s", saved, said)
			assert.Equal(t, want, linksOf(t, imported), saved)
			named := scenariotest.MustParse(t, scenariotest.FileTopology+"[radio]\npreset = \"long_fast\"\n", "l.csv", saved)
			assert.Equal(t, want, linksOf(t, named), saved)
		}
	}
	for _, matrix := range []string{"Path loss (dB)\n,p,q,r\np,0,120.5,165\nq,120.5,0,\nr,165,,0\n", "RSSI,p,q\np,,-100.5\nq,-100.5,\n"} {
		s, said := importAll(lora, nil, "l.csv", matrix)
		require.NotNil(t, s, said)
		assert.Equal(t, ab, linksOf(t, s), matrix)
	}
}

func TestColumnsSetKeys(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for text, want := range map[string]string{
		"name,lat,lon,power,gain,role\nhill,50.1,9.2,27,6.5,router\n":                         `power = "27dBm" gain = "6.5dB" role = "router"`,
		"name,lat,lon,TX Power (mW),Antenna gain,Role\nhill,50.1,9.2,100,3 dBi,CLIENT_MUTE\n": `power = "20dBm" gain = "3dB" role = "mute"`,
		"name,x (ft),y (ft),hop_limit,start\nhill,2400,200,3,1.5\n":                           `x = "731.52m" y = "60.96m" start = "1.5s" max_hops = 4`,
		"name,lat,lon,Device role,tx,rx\nhill,50.1,9.2,repeater,868,869\n":                    `lon = 9.2 role = "router"`,
		"id,name,lat,lon\n!01,Base,50.1,9.2\n!02,Base,50.11,9.2\n":                            `id = "!02" label = "Base"`,
		"name,lat,lon,exec\nhill,50.1,9.2,reboot\n":                                           `lon = 9.2  [routing]`,
	} {
		for _, saved := range retyped(text) {
			s, said := importAll(field, nil, "s.csv", saved)
			require.NotNil(t, s, "%q: %s", saved, said)
			assert.Contains(t, strings.ReplaceAll(string(s.TOML()), "\n", " "), want, saved)
		}
	}
	s, said := importAll(field, nil, "nodeConfig.yaml", "0:\n  antennaGain: 3.0\n  hopLimit: 3\n  isRouter: true\n  x: 0.0\n  y: 0.0\n"+
		"1:\n  isClientMute: true\n  isRouter: false\n  x: 1200.0\n  y: -500.0\n")
	require.NotNil(t, s, said)
	assert.Regexp(t, `(?s)gain = "3dB"\nrole = "router"\nmax_hops = 4\n.*x = "1.2km".*role = "mute".*managed_flood`, string(s.TOML()))
}

func TestSitesBesideLinks(t *testing.T) {
	t.Parallel()
	const (
		links = "From,To,mtu\nhall,farm,900\n"
		sites = "id,name,lat,lon,uplink\nhall,Town Hall,54.46,-2.6,1Mbit/s\nfarm,High Farm,54.5,-2.61,\n"
		point = `{"type":"Feature","properties":{"name":%q%s},"geometry":{"type":"Point","coordinates":[%s]}},`
	)
	geoJSON := `{"type":"FeatureCollection","features":[` + fmt.Sprintf(point, "hall", `,"uplink":"1Mbit/s"`, "-2.6,54.46") +
		fmt.Sprintf(point, "farm", "", "-2.61,54.5") +
		`{"type":"Feature","properties":{"mtu":900},"geometry":{"type":"LineString","coordinates":[[-2.6,54.46],[0,0],[-2.61,54.5]]}}]}`
	all := []*schema.Scenario{
		scenariotest.MustParse(t, scenariotest.FileTopology+`sites = "s.csv"`, "l.csv", links, "s.csv", sites),
		scenariotest.MustParse(t, "[topology]\nkind = \"file\"\npath = \"n.geojson\"", "n.geojson", geoJSON),
	}
	for _, files := range [][]string{
		{"l.csv", links, "s.csv", sites}, {"s.csv", sites, "l.csv", links}, {"n.geojson", geoJSON},
		{"n.csv", "From,From Lat,From Lon,From uplink,To,lat2,lon2,mtu\nhall,54.46,-2.6,1Mbit/s,farm,54.5,-2.61,900\n"},
	} {
		s, said := importAll("", nil, files...)
		require.NotNil(t, s, said)
		all = append(all, s)
	}
	for i, s := range all {
		m, err := topology.New(s)
		require.NoError(t, err)
		farm, hall := m.Nodes[0], m.Nodes[1]
		got := fmt.Sprint(linksOf(t, s), farm.Place.Y, hall.Place.X, int64(hall.Uplink.Bandwidth), m.Links[0].MTU)
		assert.Equal(t, "farm>hall hall>farm545000000 -26000000 1000000 900", got, i)
	}
}

// A scenario's text and its copies go on following the files, and its own entries win.
func TestScenarioFollowsItsSites(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, "[topology]\nkind = \"field\"\nrange = \"1km\"\nsites = \"a.csv\"\n[[node]]\nid = \"q\"\nx = \"10m\"\ny = \"0m\"\n",
		"a.csv", "name,x,y\np,0,0\nq,5000,0\nr,0,900\n", "b.csv", "name,x,y\np,9000,0\n")
	assert.Equal(t, "p>q p>r q>p q>r r>p r>q", linksOf(t, s))
	assert.NotContains(t, string(s.TOML()), `"p"`)
	whole, err := assemble.SelfContained(s)
	require.NoError(t, err)
	reloaded, err := load.Reader(scenariotest.Files(), bytes.NewReader(whole.TOML()), "y.toml")
	require.NoError(t, err)
	assert.Equal(t, linksOf(t, s), linksOf(t, reloaded))
	other, err := load.With(s, scenarios.WithSet("topology.sites=b.csv"))
	require.NoError(t, err)
	assert.Empty(t, linksOf(t, other))
}

const cars = `$node_(0) set X_ 0.0
$node_(0) set Y_ 0.0
$ns_ at 0.0 "$node_(0) setdest 0.0 0.0 0.00"
$ns_ at 1.0 "$node_(0) setdest 10.0 0.0 10.00"
$ns_ at 2.0 "$node_(0) setdest 20.0 0.0 10.00"
$node_(1) set X_ 0.0
$node_(1) set Y_ 0.0
$ns_ at 5.0 "$node_(1) setdest 0.0 0.0 0.00"
$ns_ at 6.0 "$node_(1) setdest 10.0 0.0 10.00"
$node_(2) set X_ 5.0
$node_(2) set Y_ 5.0
`

func TestNodesComeAndGo(t *testing.T) {
	t.Parallel()
	const activity = "$ns_ at 0.0 \"$g(0) start\"\n$ns_ at 5.5 \"$g(0) stop\"\n$ns_ at 5.0 \"$g(1) start\"\n$ns_ at 7.0 \"$g(1) stop\"\n"
	contactsOf := func(s *schema.Scenario) (text string) {
		m, err := topology.New(s)
		require.NoError(t, err)
		for _, c := range m.Contacts {
			if c.From < c.To {
				text += fmt.Sprintf("%d-%d %v-%v ", c.From, c.To, c.Start, c.End)
			}
		}
		return text
	}
	const recorded, active = "0-2 0s-2s 1-2 5s-6s ", "0-1 5s-5.5s 0-2 0s-5.5s 1-2 5s-7s "
	for keys, want := range map[string]string{"": "", `present = "always"`: "", `present = "recorded"`: recorded, `activity = "a.tcl"`: active} {
		s, err := load.File(scenariotest.Files("x.toml", "version = 5\nduration = \"10s\"\ntopology = { kind = \"field\", range = \"100m\" }\n"+
			"[[mobility]]\nkind = \"file\"\npath = \"m.tcl\"\n"+keys, "m.tcl", cars, "a.tcl", activity), "x.toml")
		require.NoError(t, err)
		assert.Equal(t, want, contactsOf(s), keys)
		assert.Equal(t, keys == "", strings.Contains(scenariotest.Warnings(s), "seem to come and go"), keys)
		if want == recorded { // 3 s of contacts have two ends each, and the nodes are present for 13 s
			assert.InDelta(t, 6.0/13, scenariotest.Run(t, s, scenarios.Options{}).Metrics.Mobility.Degree.Mean, 1e-9)
		}
	}
	for want, files := range map[string][]string{recorded: {"m.tcl", cars}, active: {"a.tcl", activity, "m.tcl", cars}} {
		s, said := importAll("topology.range=100m duration=10s", nil, files...)
		require.NotNil(t, s, said)
		assert.Equal(t, want, contactsOf(s))
		assert.Regexp(t, "trace of SUMO|as the activity file says", said)
	}
}

func TestFlowFilesAsPeopleHaveThem(t *testing.T) {
	t.Parallel()
	const scenario = "[topology]\nkind = \"line\"\nnodes = 2\n[[traffic]]\nfile = \"f.csv\"\n"
	texts := []string{"1.5\tC\tM1\t0\t1\t5k\n3 S M1 0 1\n7.0\tC\tM2\t1\t0\t20000\n"}
	for _, text := range []string{
		"time,source,destination,Size (kB)\n1.5,n0,n1,5\n7,n1,n0,20\n",
		"Sender,Receiver,start_ms,bytes\n0,1,1500,5 kB\n1,0,7000,20000\n",
	} {
		texts = append(texts, retyped(text)...)
	}
	for _, text := range texts {
		s := scenariotest.MustParse(t, scenario, "f.csv", text)
		m, err := topology.New(s)
		require.NoError(t, err)
		flows, err := topology.Flows(s, m, 0)
		require.NoError(t, err)
		assert.Equal(t, "[{0 1 1.5s 0s 5000 1} {1 0 7s 0s 20000 1}]", fmt.Sprint(flows), text)
	}

	s := scenariotest.MustParse(t, scenario, "f.csv", "time,from,to,class,deadline_ms,kind,reply size\n"+
		"08:00:00,n0,n1,voice,0.5,,\n08:00:00.25,n1,n0,bulk,,requests,900\n")
	assert.Equal(t, "t1-2", topology.Completed(s.WithDefaults()).Traffic[1].Name)
	traffic := scenariotest.Run(t, s, scenarios.Options{}).Metrics.Traffic
	assert.Len(t, traffic.Classes, 2)
	assert.EqualValues(t, 1, traffic.Late)
	assert.EqualValues(t, 1, traffic.Requests.Answered)
	assert.Contains(t, string(s.TOML()), `file = "f.csv"`)
}

func TestContactsWithDurations(t *testing.T) {
	t.Parallel()
	for _, text := range append(retyped("source,target,start,duration\np,q,10,60\nq,r,100,200\n"),
		"from,to,start,Duration (min)\np,q,10,1\nq,r,100,200s\n") {
		m := scenariotest.Mesh(t, scenariotest.ContactsTopology, "plan", text)
		assert.Equal(t, "10s 1m10s 1m40s 5m0s", fmt.Sprint(m.Contacts[0].Start, m.Contacts[0].End, m.Contacts[3].Start, m.Contacts[3].End), text)
	}
}

var advice = regexp.MustCompile(`--assume "?([^\s",;)]+(?:,[a-z]+)*)`)

// Each message names its cause, and its advice leads to the right network and ends the message.
func TestAdviceWorks(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		set, says, want string
		follow          int // how many of the flags in the message
		files           []string
	}{
		{field, "look like degrees", "mill>school school>mill", 2, []string{"s.csv", "X,Y,name\n8.1,47.1,school\n8.131,47.102,mill\n8.96,47.9,farm\n"}},
		{field, "look like degrees", "n0>n1 n1>n0", 2, []string{"s.csv", "X,Y\n11.000,48.000\n11.010,48.005\n-122.413,37.772\n0,0\n"}},
		{ranged, "4.500 may mean", "mill>school school>mill", 1, []string{"s.csv", "name;x;y\nschool;0;0\nmill;4.500;250\n"}},
		{ranged, "without a fix: p", "p>q q>p", 1, []string{"s.csv", "name,lat,lon\np,0,0\nq,0,0.01\n"}},
		{ranged, "look like times", "n0>n1 n1>n0", 1, []string{"t.movements", "0,0,5,5\n1,0,45,5\n1,0.5,25,5\n1,1.5,12,5\n"}},
		{ranged, "Unix times in milliseconds", "p>q q>p", 1, []string{"t.csv", "time,id,x,y\n1767225600000,p,0,0\n1767225609000,p,9,0\n1767225600000,q,1,0\n"}},
		{ranged, "serial date", "p>q q>p", 1, []string{"t.csv", "time,id,x,y\n46082.5,p,0,0\n46082.6,p,9,0\n46082.5,q,1,0\n"}},
		{ranged, "day and month", "p>q q>p", 1, []string{"t.csv", "time,id,x,y\n1/2/2026 8:00,p,0,0\n2/2/2026 8:00,p,9,0\n1/2/2026 8:00,q,1,0\n"}},
		{"", "look like degrees", "p>q q>p", 2, []string{"l.csv", "source,target\np,q\n", "s.csv", "name,x,y\np,8.1,47.1\nq,8.131,47.102\n"}},
	} {
		_, said := importAll(c.set, nil, c.files...)
		require.Contains(t, said, c.says, c.files)
		var assume []string
		for _, flag := range advice.FindAllStringSubmatch(said[strings.Index(said, c.says):], c.follow) {
			assume = append(assume, flag[1])
		}
		s, said := importAll(c.set, assume, c.files...)
		require.NotNil(t, s, "%s: %s", assume, said)
		assert.NotContains(t, said, c.says, assume)
		assert.Equal(t, c.want, linksOf(t, s), assume)
	}
}

func TestAssumptionsReachEachFile(t *testing.T) {
	t.Parallel()
	files := scenariotest.Files(
		"x.toml", "version = 5\nduration = \"1h\"\ntopology = { kind = \"contacts\", path = \"c.dat\" }\ntraffic = [{ file = \"f.csv\" }]\n",
		"c.dat", "1\t2\t100\t340\t1\t0\n2\t3\t900\t1200\t1\t0\n", "f.csv", "Von,to,Wann,size\n1,2,2,5\n")
	_, err := load.File(files, "x.toml")
	assume := []string{advice.FindStringSubmatch(err.Error())[1], "f.csv:Von=source", "f.csv:Wann=start", "f.csv:start=min", "f.csv:size=kB"}
	s, err := load.File(files, "x.toml", schema.WithAssume(assume...))
	require.NoError(t, err)
	m, _ := topology.New(s)
	flows, _ := topology.Flows(s, m, 0)
	assert.Equal(t, "[{0 1 2m0s 0s 5000 1}] 4", fmt.Sprint(flows, len(m.Links)))

	for _, unused := range []string{"x=km", "loss=percent", "size=kB", "f.csv:weight=size", "other.csv:decimal=comma", "layout=matrix"} {
		s, err = load.File(files, "x.toml", schema.WithAssume(append(assume, unused)...))
		require.NoError(t, err)
		assert.Contains(t, scenariotest.Warnings(s), unused+`": was not used`)
	}
	_, said := importAll(ranged, []string{"latency=s"}, "s.csv", "name,x,y\np,0,0\n")
	assert.Contains(t, said, "was not used")
}

func TestDecompressedFilesAreBounded(t *testing.T) {
	t.Parallel()
	var member bytes.Buffer
	w := gzip.NewWriter(&member)
	_, _ = w.Write(make([]byte, 1<<20))
	_ = w.Close()
	_, said := importAll(ranged, nil, "m.movements.gz", strings.Repeat(member.String(), 65))
	assert.Contains(t, said, "is too large")
}

func TestLateCarsAreAbsent(t *testing.T) {
	t.Parallel()
	const step = `<timestep time="%d"><vehicle id="%s" x="%d" y="0"/><vehicle id="mast" x="0" y="1"/></timestep>`
	s, said := importAll("topology.range=100m", nil, "t.xml",
		"<fcd-export>"+fmt.Sprintf(step, 0, "p", 0)+fmt.Sprintf(step, 1, "p", 5)+fmt.Sprintf(step, 9, "late", 5)+"</fcd-export>")
	require.NotNil(t, s, said)
	assert.Equal(t, "mast>p p>mast", linksOf(t, s))
}

func TestTracksShareTimeZero(t *testing.T) {
	t.Parallel()
	const walk = "time,name,x,y\n2026-03-01 %[2]s:00,%[1]s,-900,%[3]s\n2026-03-01 %[2]s:30,%[1]s,900,%[4]s\n"
	for hour, want := range map[string]string{"08": "p>q q>p", "15": ""} {
		files := []string{"p.csv", fmt.Sprintf(walk, "p", "08", "-900", "900"), "q.csv", fmt.Sprintf(walk, "q", hour, "900", "-900")}
		imported, said := importAll("topology.range=50m", nil, files...)
		require.NotNil(t, imported, said)
		assert.Equal(t, want, linksOf(t, imported))
		named, err := load.File(scenariotest.Files(append(files, "x.toml", `version = 5
duration = "9h"
topology = { kind = "field", range = "50m" }
mobility = [{ kind = "file", path = "p.csv" }, { kind = "file", path = "q.csv" }]`)...), "x.toml")
		require.NoError(t, err)
		assert.Equal(t, want, linksOf(t, named))
	}
}

func TestOldHeadersWinOverNewOnes(t *testing.T) {
	t.Parallel()
	m := scenariotest.Mesh(t, scenariotest.ContactsTopology, "plan", "source,target,start_ms,end_ms,duration\np,q,1000,3000,2000\n")
	assert.Equal(t, "3s", m.Contacts[0].End.String())
	m = scenariotest.Mesh(t, scenariotest.FileTopology, "l.csv", "source,target,latency_ms,rssi\np,q,50,-90\np,q,5,-95\n")
	assert.Equal(t, "5ms", m.Links[0].Latency.Least().String())
}

func TestIncludedSitesFollowTheRulesOfOtherFiles(t *testing.T) {
	t.Parallel()
	const inner = "topology = { kind = \"field\", range = \"1km\", sites = \"s.csv\" }\n"
	for name, want := range map[string]string{"in/a.toml": "<nil>", "in/a.fail.toml": "is not embedded"} {
		_, err := load.File(scenariotest.Files(
			"x.toml", "version = 5\nduration = \"1s\"\ninclude = [\""+name+"\"]\n", name, inner, "in/s.csv", "name,x,y\np,0,0\n"), "x.toml")
		assert.Contains(t, fmt.Sprint(err), want)
	}
}
