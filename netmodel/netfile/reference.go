package netfile

import (
	"slices"
	"strings"
)

// Topic is a table of the documentation.
type Topic struct {
	Title, About string
	Columns      []string
	Rows         [][]string
}

// Reference returns what Parse knows, in the words of the tables that it goes by.
func Reference() []Topic {
	files := Topic{Title: "Formats", About: "The file extension selects the format. It is not case-sensitive.", Columns: []string{"format", "extensions", "written by"}}
	for _, f := range formats {
		files.Rows = append(files.Rows, []string{f.name, "`." + strings.Join(strings.Fields(f.extensions), "` `.") + "`", f.says})
	}
	shapes := Topic{Title: "JSON and YAML", About: "meshsim uses the first layout that matches.", Columns: []string{"written by", "recognised by"}}
	for _, s := range jsonShapes {
		shapes.Rows = append(shapes.Rows, []string{s.name, s.lists})
	}
	printed := Topic{Title: "Logs", Columns: []string{"printed by"}}
	for _, l := range logs {
		printed.Rows = append(printed.Rows, []string{l.name})
	}
	located := Topic{
		Title: "Files without links", Columns: []string{"format", "read as"},
		About: "The contents select these formats. Tables, GeoJSON and BonnMotion's own files may hold sites or tracks too.",
	}
	for _, k := range knownTexts {
		use := map[Contents]string{Positions: "sites", Movement: "tracks", OtherContents: "refused: " + k.advice}[k.contents]
		located.Rows = append(located.Rows, []string{k.name, use})
	}
	sheets := Topic{Title: "Columns of sites and tracks", Columns: []string{"names"}, About: "Each row lists the headers of one column."}
	var names Column
	for _, c := range planeColumns[nameColumn:] {
		names.Also = append(names.Also, c.Name)
	}
	for _, c := range slices.Concat([]Column{names}, earthColumns[:timeColumn], planeColumns[:nameColumn]) {
		words := slices.Compact(strings.Fields(strings.Join(c.names(), " ")))
		sheets.Rows = append(sheets.Rows, []string{"`" + strings.Join(words, "` `") + "`"})
	}
	ends := Topic{Title: "Ends of a link", About: "Any of these pairs of columns or keys can name the two nodes.", Columns: []string{"from", "to"}}
	for _, pair := range endWords {
		ends.Rows = append(ends.Rows, []string{"`" + pair[0] + "`", "`" + pair[1] + "`"})
	}
	return []Topic{
		files, shapes, printed, located, sheets, trackTopic(), ends,
		wordTopic("Attributes of a link", linkWords), labelTopic(), wordTopic("Attributes of a node", nodeWords),
	}
}

// trackTopic describes the heuristics of sheet_names.go, sheet_merged.go and movement_gaps.go.
func trackTopic() Topic {
	return Topic{
		Title: "Tracks", About: "These rules apply where a file of tracks is ambiguous.", Columns: []string{"case", "rule"},
		Rows: [][]string{
			{"`id` differs in every row", "If no other column is known to hold names, each row is a fixed node. " +
				"A warning suggests the option that reads the rows as tracks, such as `--assume bus=node`."},
			{"an unknown id", "It names the nodes if its header names a device or its carrier (`bus_id`, `imei`), " +
				"if the position leaps when it changes, or if the times of its values overlap and the track would zigzag between them. " +
				"It also does if its values take turns, except for things that a device can revisit (`cell_id`, `segment_id`). " +
				"Otherwise the rows are one track, and a warning suggests the `--assume`."},
			{"a leap", "A leap is over twice as fast as any step within one value of the column, " +
				"and exceeds 100 m/s, or 10 m/s if the values alternate."},
			{"a gap in a recording", "A gap is the start of a new GPX segment, or a step that lasts over ten times as long as " +
				"the node's median step and covers more than both 10 m and a tenth of the range. " +
				"Tracks in metres count as recordings only if their steps are regular or they come from SUMO."},
		},
	}
}

// labelTopic describes the rules of labels.go.
func labelTopic() Topic {
	return Topic{
		Title: "Labels of links", Columns: []string{"a column that sets no value, and has", "is a label", "gets a warning"},
		About: "`where` selects links by their labels. It ignores the case of headers and values, and reads a placeholder such as `n/a` " +
			"as an empty cell.\nA cell is a list, split at commas, semicolons, bars, and spaces between whole numbers. " +
			"`where` matches any part, or the whole cell.\n" +
			"Parallel links keep their own labels, but a `[[fault]]` must select all or none of them.",
		Rows: [][]string{
			{"only text", "yes", "no"},
			{"only numbers, or words of a status such as `down` and `yes`", "no", "yes"},
			{"both, such as `4G` and `fibre`", "yes", "yes"},
			{"a header that suggests a value or a status, such as `LinkDelay` or `Link State`", "no", "yes"},
			{"a header such as `name` or `class`, or `--assume NAME=comment`", "yes", "no"},
		},
	}
}

func wordTopic(title string, words []word) Topic {
	t := Topic{Title: title, Columns: []string{"names", "meaning"}}
	for _, w := range words {
		if w.says != "" {
			t.Rows = append(t.Rows, []string{"`" + strings.Join(strings.Fields(w.names), "` `") + "`", w.says})
		}
	}
	return t
}
