package netfile

import (
	"regexp"
	"slices"
	"strings"

	"meshsim/netmodel/netfile/layout"
)

// knownText is a row of the table of formats that have no links, and that their contents identify.
type knownText struct {
	name     string
	is       func(head string) bool
	contents Contents
	read     func(r *locator, text string) // nil if the format is refused
	advice   string                        // for a refused one
}

var knownTexts []knownText

func init() { // the readers refer to the table
	knownTexts = []knownText{
		{"an ns-2 movement file", layout.IsNS2, Movement, (*locator).ns2, ""},
		{"a movement file of The ONE", isONEMovement, Movement, (*locator).oneMovement, ""},
		{"a path file of The ONE", matches(`\A\s*([\d.eE+-]+[ \t]+){6}[\d.eE+-]+\s*\n\S+\s+[\d.]+,[\d.-]+,[\d.-]+`), Movement, (*locator).onePaths, ""},
		{"a CSV export of BonnMotion", isBonnMotionCSV, Movement, (*locator).bonnMotionCSV, ""},
		{"a GloMoSim movement file", glomoLine.MatchString, Movement, (*locator).glomo, ""},
		{"a GPX file", hasRoot("gpx"), Movement, (*locator).gpx, ""},
		{"a WiseML trace", matches(`(?s)\A\s*<.*<timestamp>.*<node id=.*<position>`), Movement, (*locator).wiseML, ""},
		{"an XML movement file of BonnMotion", matches(`\A\s*<[^\x00]*<node_settings>`), Movement, (*locator).sppXML, ""},
		{"floating car data of SUMO", hasRoot("fcd-export"), Movement, (*locator).sumoFCD, ""},
		{"the output of meshtastic --nodes", matches(`(?m)^│.*│ +ID +│`), Positions, (*locator).meshtasticNodes, ""},
		{"the output of meshtastic --info", matches(`(?m)^` + nodesInMesh), Positions, (*locator).meshtasticInfo, ""},
		{"a node configuration of Meshtasticator", isMeshtasticator, Positions, (*locator).meshtasticator, ""},

		{name: "a message file of The ONE", is: IsONEMessages, advice: "it has no links, so use it as the file of a [[traffic]] entry"},
		{name: "an activity file of SUMO", is: IsActivity, advice: "import it together with its movement file"},
		{name: "a road network of SUMO", is: hasRoot("net"), advice: "simulate its traffic with sumo --fcd-output, and import the result"},
		{name: "a KML file", is: hasRoot("kml"), advice: "convert it to GeoJSON or GPX"},
		{name: "an OpenStreetMap extract", is: hasRoot("osm"), advice: "export the sites as GeoJSON"},
		{name: "a TopoJSON file", is: matches(`\A\s*\{\s*"type"\s*:\s*"Topology"`), advice: "convert it to GeoJSON"},
		{name: "a map in WKT", is: matches(`\A\s*(MULTI)?(LINESTRING|POINT)\s*\(`), advice: "export the sites as GeoJSON, or the movement as a table"},
		{name: "a K7 connectivity trace", is: matches(`\A\{.*\}\s*\ndatetime,src,dst,`),
			advice: "remove its first line, and save the rest as a .csv file"},
		{name: "an NMEA log", is: matches(`\A\s*\$G[PNL][A-Z]{3},`), advice: "convert it to GPX"},
	}
}

func matches(pattern string) func(string) bool { return regexp.MustCompile(pattern).MatchString }

// hasRoot recognises an XML file by its first element.
func hasRoot(name string) func(string) bool {
	root := regexp.MustCompile(`(?s)\A(?:\s|<\?.*?\?>|<!--.*?-->|<!DOCTYPE[^>]*>)*<([\w-]+)`)
	return func(head string) bool {
		m := root.FindStringSubmatch(head)
		return m != nil && m[1] == name
	}
}

// recognise returns the format of a text, or nil.
func recognise(text string) *knownText {
	head := text[:min(len(text), 1<<16)]
	if i := slices.IndexFunc(knownTexts, func(k knownText) bool { return k.is(head) }); i >= 0 {
		return &knownTexts[i]
	}
	return nil
}

// refusal explains why a text of this format has no links.
func (k *knownText) refusal() string {
	if k.read == nil {
		return "this is " + k.name + ", which can't be read here; " + k.advice
	}
	return layout.NoLinks(k.name)
}

// refusalAs is refusal for a file of some format. A table can still be read as links, if the user insists.
func (k *knownText) refusalAs(as Format) string {
	if k.read != nil && (as == CSV || as == Log) {
		return layout.Refusal(k.refusal(), tableLayouts, "columns=source,target")
	}
	return k.refusal()
}

// Unsupported returns a refusal if a text has positions or movement, or is in another known format without
// links. Otherwise it returns "". Use it on files that have no header with the ends of links.
func Unsupported(text string) string {
	if k := recognise(text); k != nil {
		return k.refusal()
	}
	return layout.Unsupported(text)
}

// Contents is the kind of data in a file.
type Contents uint8

// The results of ContentsOf.
const (
	OtherContents Contents = iota
	Positions              // for ParsePositions
	Movement               // for ParseMovement
)

// ContentsOf guesses whether a file holds positions or movement. Parse may read the same
// file as links. format is "" for an unknown extension.
func ContentsOf(format Format, text string, assume Assumptions) Contents {
	switch k := recognise(text); {
	case k != nil:
		return k.contents
	case format == Movements:
		return Movement
	case isGeoJSON(text) && !strings.Contains(text, `LineString"`):
		return Positions
	case format != "" && format != CSV && format != Log:
		return OtherContents
	}
	rules := &Rules{Assume: assume, Suggest: func(string, []string) string { return "" }}
	if hasLinkHeader(text, rules) {
		return OtherContents
	}
	if contents := contentsByHeader(text, rules); contents != OtherContents {
		return contents
	}
	return contentsByLayout(text)
}

// hasLinkHeader reports whether a table's header names both ends of a link.
func hasLinkHeader(text string, rules *Rules) bool {
	return slices.ContainsFunc(endPairsOf(text), func(pair [2]string) bool {
		t := sheet{text: text}.table(endColumns(pair), rules)
		return len(pair[0]) > 1 && t.Header != nil && t.Problem == nil && !slices.Contains(t.Places, -1) &&
			!(mayDescribeSite(pair[0]) && hasSiteHeader(text, rules))
	})
}

// contentsByHeader looks for the columns of coordinates and times.
func contentsByHeader(text string, rules *Rules) Contents {
	for _, columns := range [][]Column{planeColumns, earthColumns} {
		if t := (sheet{text: text}).table(columns, rules); t.hasCoordinates() && max(t.Places[timeColumn], t.Places[dateColumn]) >= 0 {
			return Movement
		} else if t.hasCoordinates() {
			return Positions
		}
	}
	return OtherContents
}

// contentsByLayout guesses from the rows alone.
func contentsByLayout(text string) Contents {
	switch guess := layout.Kind(text); {
	case guess == layout.Positions:
		return Positions
	case guess != "", isBonnMotion(text) && hasWaypoints(text):
		return Movement
	}
	return OtherContents
}
