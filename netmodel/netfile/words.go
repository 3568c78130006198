package netfile

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// key is what an attribute says.
type key uint8

const (
	unknown key = iota
	label
	latitude
	longitude
	planeX
	planeY
	planeDown // y where it grows downwards
	position
	uplink
	downlink
	latency
	roundTrip
	loss
	quality
	etx
	bandwidth
	queue
	netem
	pathLoss
	rssi
	direction
	unitOf      // of another value: see meaning.of
	descriptive // means nothing here, and is not worth a note
)

// vocabulary has the names of the attributes for each meaning, which all formats share. They have no marks or capitals,
// and the first is the usual one. TestReference describes the meanings.
type vocabulary map[key]string

var nodeWords = vocabulary{
	label:     "label name hostname title",
	latitude:  "latitude lat",
	longitude: "longitude lon lng long",
	planeX:    "x",
	planeY:    "y",
	planeDown: "ydown",
	position:  "pos position",
	uplink:    "uplink hostbandwidthup bandwidthup upload upstream",
	downlink:  "downlink hostbandwidthdown bandwidthdown download downstream",
	descriptive: `id nodeid key kind mac color colour fill fillcolor fontcolor fontname fontsize fixedsize group height image margin
		mass penwidth peripheries shape shapes size style tooltip type types url width xlabel z w h suid sharedname
		selected serviceload country internal hyperedge geocode ip asn timeset viz comment class rank layer index vx vy fx
		fy description sides orientation`,
}

var linkWords = vocabulary{
	latency:   "latency delay owd onewaydelay onewaylatency meanlatency owlt",
	roundTrip: "rtt ping roundtrip roundtriptime rttavg avgrtt rttmean",
	loss:      "loss packetloss lossrate plr",
	quality:   "tq quality linkquality deliveryratio pdr prr",
	etx:       "etx",
	bandwidth: "bandwidth rate bw speed linkspeedraw capacity datarate bitrate throughput",
	queue:     "queue",
	netem:     "tc",
	pathLoss:  "pathloss lossdb attenuation",
	rssi:      "rssi rsl signal signalstrength signallevel rxlevel rxpower meanrssi avgrssi rssimean rssiavg",
	direction: "direction type directed",
	descriptive: `id key label name color colour arrowhead arrowtail arrowsize dir constraint fontcolor fontname fontsize headlabel
		taillabel labelfloat len minlen penwidth style splines tooltip url width xlabel ports sourceport targetport
		sourceendpoint targetendpoint sourceaddr targetaddr sharedname sharedinteraction interaction suid selected timeset
		linklabel linknote linktype linkspeed linkspeedunits comment class index description`,
}

// endWords are the pairs of words that name the ends of a link.
var endWords = [][2]string{
	{"source", "target"}, {"from", "to"}, {"src", "dst"}, {"source", "destination"}, {"a", "b"}, {"node1", "node2"}, {"nodea", "nodeb"},
	{"sourcenode", "targetnode"}, {"fromnode", "tonode"}, {"src", "dest"}, {"u", "v"}, {"start", "end"},
	{"sitea", "siteb"}, {"site1", "site2"}, {"hosta", "hostb"}, {"host1", "host2"}, {"routera", "routerb"}, {"aend", "zend"}, {"origin", "destination"},
	{"tx", "rx"}, {"txnode", "rxnode"}, {"txid", "rxid"}, {"sender", "receiver"}, {"transmitter", "receiver"}, {"fromid", "toid"},
	{"fromsite", "tosite"}, {"node", "neighbor"}, {"node", "neighbour"}, {"nodeid", "neighborid"}, {"nodeid", "neighbourid"},
}

// mixedEnds returns the pairs to try last, such as source and dest. It returns nil if two names may stand for the
// first end: beside origin, source may say where the data come from.
func mixedEnds(names []string) [][2]string {
	starts := 0
	for _, name := range names {
		if slices.Contains([]string{"source", "src", "from", "origin", "sender"}, spelled(name)) {
			starts++
		}
	}
	if starts > 1 {
		return nil
	}
	return [][2]string{{"source", "dest"}, {"source", "dst"}, {"src", "destination"}, {"src", "target"}}
}

// nodeNoun matches what a header such as "From Device" says besides its end.
var nodeNoun = regexp.MustCompile(`^(side)?((node|site|host|router|device|switch|station)(name|id)?|name|id)$`)

// endPairs returns endWords, followed by the pairs of names that join such words to one noun for a node.
func endPairs(names []string) [][2]string {
	pairs := slices.Clip(endWords)
	marks := append(pairs, [2]string{"1", "2"}, [2]string{"a", "z"}, [2]string{"local", "remote"})
	for _, name := range names {
		words := spell(name)
		for i, word := range words {
			before, after := strings.Join(words[:i], ""), strings.Join(words[i+1:], "")
			for _, mark := range marks {
				isOther := func(other string) bool { return spelled(other) == before+mark[1]+after }
				if word == mark[0] && nodeNoun.MatchString(before+after) && slices.ContainsFunc(names, isOther) {
					pairs = append(pairs, [2]string{before + word + after, before + mark[1] + after})
				}
			}
		}
	}
	return pairs
}

// mayDescribeSite reports whether the first word of such a pair may also be a column in a table of sites.
func mayDescribeSite(word string) bool {
	return word == "tx" || word == "node" || word == "nodeid" || word == "sender" || word == "transmitter"
}

// owner is what has an attribute.
type owner uint8

const (
	ofNode owner = iota
	ofLink
)

// dictionary finds a word by its names.
var dictionary = [2]map[string]key{ofNode: index(nodeWords), ofLink: index(linkWords)}

func index(words vocabulary) map[string]key {
	all := map[string]key{}
	for k, names := range words {
		for name := range strings.FieldsSeq(names) {
			all[name] = k
		}
	}
	return all
}

// meaning is what the name of an attribute says.
type meaning struct {
	key  key
	unit int64 // of a number without one, if the name says it; else 0
	side side
	of   key // what a unitOf is of
}

// side is the direction of a link that a value is of.
type side uint8

const (
	bothSides side = iota
	fromSource
	fromTarget
)

var sideWords = map[string]side{
	"ab": fromSource, "atob": fromSource, "forward": fromSource,
	"ba": fromTarget, "btoa": fromTarget, "reverse": fromTarget, "back": fromTarget,
}

// directedMeaning reads a name in which a direction follows the value, before or after any unit: "Bandwidth A->B (Mbps)".
func directedMeaning(name string, parts []string) meaning {
	for from := 1; from < len(parts); from++ {
		for to := from + 1; to <= len(parts); to++ {
			s := sideWords[strings.ToLower(strings.Join(parts[from:to], ""))]
			if s == bothSides {
				continue
			}
			if m := meaningOfParts(ofLink, slices.Concat(parts[:from], parts[to:])); quantities[m.key].unit != nil {
				m.side = s.alongArrow(name)
				return m
			}
		}
	}
	return meaning{}
}

// alongArrow corrects the side that the letters of a name give, if its arrow points left or both ways.
func (s side) alongArrow(name string) side {
	switch {
	case !strings.ContainsAny(name, "<←↔"):
		return s
	case strings.ContainsAny(name, ">↔"):
		return bothSides
	case s == fromSource:
		return fromTarget
	}
	return fromSource
}

// meaningOf reads the name of an attribute: packetLoss, packet_loss and "Packet loss"
// are one, latency_ms and "Latency (ms)" name their unit, and source_latency is of one
// direction.
func meaningOf(of owner, name string) meaning {
	const longest = 60
	if len(name) > longest {
		return meaning{}
	}
	parts := wordsOf(name)
	if name == strings.ToUpper(name) { // then a B says nothing of bytes
		parts = spell(name)
	}
	m := meaningOfParts(of, parts)
	if m.key != unknown || of == ofNode || len(parts) < 2 {
		return m
	}
	if directed := directedMeaning(name, parts); directed.key != unknown {
		return directed
	}
	switch strings.ToLower(parts[0]) {
	case "source", "src":
		m = meaningOfParts(of, parts[1:])
		m.side = fromSource
	case "target", "dst":
		m = meaningOfParts(of, parts[1:])
		m.side = fromTarget
	}
	return m
}

func meaningOfParts(of owner, parts []string) meaning {
	joined := func(parts []string) string { return strings.ToLower(strings.Join(parts, "")) }
	if k := dictionary[of][joined(parts)]; k != unknown {
		return meaning{key: k, unit: fixedUnits[joined(parts)]}
	}
	if last := len(parts) - 1; last > 0 && (joined(parts[last:]) == "unit" || joined(parts[last:]) == "units") {
		if m := meaningOfParts(of, parts[:last]); quantities[m.key].unit != nil {
			return meaning{key: unitOf, of: m.key}
		}
	}
	return meaningWithUnit(of, parts)
}

// meaningWithUnit reads a name that consists of a keyword and a unit: loss_pct, losspct,
// "Latency in ms". The unit of a fraction may also come first, as in "% loss"; other units may
// not, since min_latency is not in minutes.
func meaningWithUnit(of owner, parts []string) meaning {
	name := strings.Join(parts, "")
	lastWord := ""
	if len(parts) > 1 {
		lastWord = parts[len(parts)-1]
	}
	for cut := len(name) - 1; cut > 0; cut-- {
		before, after := strings.ToLower(name[:cut]), name[cut:]
		if size, known := shareUnit(before); known {
			if k := dictionary[of][strings.ToLower(after)]; k == loss || k == quality {
				return meaning{key: k, unit: size}
			}
		}
		k := dictionary[of][strings.TrimSuffix(before, "in")]
		q, measured := quantities[k]
		if !measured || len(after) == 1 && after != lastWord { // delays are not in seconds
			continue
		}
		if strings.EqualFold(after, "min") && !strings.HasSuffix(before, "in") { // more often the minimum than minutes
			continue
		}
		if lastWord == "s" && q.want == rateQuantity.want {
			after = strings.TrimSuffix(after, "s") + "/s" // MB/s, whose slash is gone
		}
		if size, known := q.unit(after); known {
			return meaning{key: k, unit: size}
		}
	}
	return meaning{}
}

// unitSigns are the signs that stand for a unit in a name.
var unitSigns = map[rune]string{'%': "percent", '％': "percent", '٪': "percent", '‰': "permille", '‱': "permyriad"}

// fixedUnits are those of words that have one by the document of their format:
// LinkSpeedRaw of the Internet Topology Zoo, the KiB/s of Shadow 1, and the one-way light
// time of contact plans.
var fixedUnits = map[string]int64{"linkspeedraw": 1, "bandwidthup": 8 * 1024, "bandwidthdown": 8 * 1024, "owlt": 1e9}

// spell cuts a name into its words, in lower case.
func spell(name string) []string {
	parts := wordsOf(name)
	for i := range parts {
		parts[i] = strings.ToLower(parts[i])
	}
	return parts
}

// wordsOf cuts a name into its words, as they are written.
func wordsOf(name string) []string {
	var parts []string
	var part []rune
	end := func() {
		if len(part) > 0 {
			parts = append(parts, string(part))
			part = part[:0]
		}
	}
	for _, r := range name {
		switch {
		case unitSigns[r] != "":
			end()
			parts = append(parts, unitSigns[r])
		case !unicode.IsLetter(r) && !unicode.IsDigit(r):
			end()
		default:
			if len(part) > 0 && unicode.IsUpper(r) && unicode.IsLower(part[len(part)-1]) {
				end()
			}
			part = append(part, r)
		}
	}
	end()
	return parts
}

// endsIn finds the two ends of a link among the names of its attributes.
func endsIn(names []string) (ends [2]int, ok bool) {
	if ends, ok = firstPair(endWords, names); ok { // the usual case, for millions of links
		return ends, true
	}
	return firstPair(append(endPairs(names), mixedEnds(names)...), names)
}

func firstPair(pairs [][2]string, names []string) (ends [2]int, ok bool) {
	spelled := make([]string, len(names))
	for i, name := range names {
		spelled[i] = strings.Join(spell(name), "")
	}
	for _, pair := range pairs {
		ends = [2]int{slices.Index(spelled, pair[0]), slices.Index(spelled, pair[1])}
		if ends[0] >= 0 && ends[1] >= 0 {
			return ends, true
		}
	}
	return ends, false
}
