package netfile

import (
	"cmp"
	"slices"
	"strings"
)

// This file converts the lists of nodes of Meshtastic's tools to sheets.

var meshtasticHeader = []string{"name", "id", "role", "lat", "lon"}

// meshtasticNodes reads the table that `meshtastic --nodes` draws.
func (r *locator) meshtasticNodes(text string) {
	var header []string
	var rows []Row
	line := 0
	for drawn := range strings.Lines(text) {
		if line++; !strings.HasPrefix(drawn, "│") {
			continue
		}
		cells := strings.Split(drawn, "│")
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		if header == nil {
			header = cells
			continue
		}
		row := Row{Line: line}
		for _, name := range []string{"User", "ID", "Role", "Latitude", "Longitude"} {
			row.Cells = append(row.Cells, cellAt(Row{Cells: cells}, slices.Index(header, name)))
		}
		if len(cells) != len(header) {
			row.Error = "the row doesn't have the columns of the header; don't let the terminal wrap the table"
		}
		rows = append(rows, row)
	}
	r.readSites(sheet{header: meshtasticHeader, rows: slices.Values(rows)})
}

const nodesInMesh = "Nodes in mesh: "

// meshtasticInfo reads the JSON object that `meshtastic --info` prints among other text.
func (r *locator) meshtasticInfo(text string) {
	before, nodes, _ := strings.Cut(text, nodesInMesh)
	if line, _, _ := strings.Cut(nodes, "\n"); strings.HasSuffix(strings.TrimSpace(line), "}") { // older versions don't indent
		nodes = line
	} else if end := strings.Index(nodes, "\n}"); end >= 0 {
		nodes = nodes[:end+len("\n}")]
	}
	documents, ok := jsonDocuments(r.builder, []byte(strings.Repeat("\n", strings.Count(before, "\n"))+nodes))
	if !ok || len(documents) == 0 {
		return
	}
	var rows []Row
	for id, node := range documents[0].members() {
		user, position := node.get("user"), node.get("position")
		rows = append(rows, Row{Line: node.line(), Cells: []string{
			user.get("longName").cell(), id, user.get("role").cell(), position.degrees("latitude"), position.degrees("longitude"),
		}})
	}
	r.readSites(sheet{header: meshtasticHeader, rows: slices.Values(rows)})
}

// degrees returns a coordinate of a position, which may have it only in units of 10⁻⁷ degrees.
func (v jsonValue) degrees(name string) string {
	if whole := v.get(name + "I").cell(); whole != "" && v.get(name).in == nil {
		return whole + "e-7"
	}
	return v.get(name).cell()
}

// cell returns a value as the cell of a table.
func (v jsonValue) cell() string {
	text, _ := attribute{value: v.scalar()}.text()
	return text
}

var isMeshtasticator = matches(`\A(#.*\n|---|\s)*\d+:\s*(#.*)?\n(\s+\w+:.*\n|\s*#.*\n)*\s+isRouter:`)

// isYAMLTrue follows PyYAML, with which Meshtasticator reads its files.
func isYAMLTrue(word string) bool {
	return slices.Contains([]string{"true", "yes", "on", "1"}, strings.ToLower(word))
}

// meshtasticator reads nodeConfig.yaml, which maps the numbers of nodes to their settings.
func (r *locator) meshtasticator(text string) {
	root := r.firstYAMLDocument(text)
	if root == nil {
		return
	}
	var rows []Row
	for nodes := root.Content; len(nodes) > 1; nodes = nodes[2:] {
		var v map[string]string
		if err := nodes[1].Decode(&v); err != nil {
			r.stop(nodes[0].Line, "is not a node of nodeConfig.yaml; allowed: a number, and below it x, y, isRouter and the like")
			return
		}
		role := "client"
		if isYAMLTrue(v["isRouter"]) || isYAMLTrue(v["isRepeater"]) {
			role = "router"
		} else if isYAMLTrue(v["isClientMute"]) {
			role = "mute"
		}
		r.heights(attribute{"z", cmp.Or(v["z"], "0"), nodes[0].Line})
		rows = append(rows, Row{Line: nodes[0].Line, Cells: []string{nodes[0].Value, v["x"], v["y"], role, v["antennaGain"], v["hopLimit"]}})
	}
	r.readSites(sheet{header: []string{"node", "x_m", "y_m", "role", "gain", "hop_limit"}, rows: slices.Values(rows)})
}
