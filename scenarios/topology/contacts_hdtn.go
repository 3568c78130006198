package topology

import (
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/scenarios/schema"
)

// hdtnContact is a contact of the JSON of NASA's HDTN: times and the one-way light time in
// seconds, and the rate in bit/s or, in older versions, in Mbit/s. A rate of 0 is no
// limit.
type hdtnContact struct {
	Source  json.Number `json:"source"`
	Dest    json.Number `json:"dest"`
	Start   json.Number `json:"startTime"`
	End     json.Number `json:"endTime"`
	Bits    json.Number `json:"rateBitsPerSec"`
	Mbits   json.Number `json:"rateMbps"`
	Megabit json.Number `json:"rate"`
	Light   json.Number `json:"owlt"`
}

// readHDTN reads the list contacts of an object.
func (p *planner) readHDTN(text string) {
	if !p.checkJSON(text) {
		return
	}
	in := json.NewDecoder(strings.NewReader(text))
	lineOf := func() int { return 1 + strings.Count(text[:in.InputOffset()], "\n") }
	refuse := func(err error) {
		if err != nil {
			p.Report.Put(schema.SyntaxProblem(p.file, lineOf(), err.Error()))
			return
		}
		p.Report.Put(diagnostic.Diagnostic{File: p.file, Line: 1, Message: "is not a contact plan in a known format; allowed: " + PlanFormats})
	}
	for depth := 0; ; {
		t, err := in.Token()
		if err != nil {
			refuse(errors.New("the contacts list is missing"))
			return
		}
		switch t {
		case json.Delim('{'):
			depth++
		case json.Delim('}'):
			depth--
		}
		if t == "contacts" && depth == 1 {
			break
		}
	}
	if t, err := in.Token(); err != nil || t != json.Delim('[') {
		refuse(err)
		return
	}
	line, at := 1, 0 // counted on from the last contact
	for in.More() && !p.full && p.Skipped == 0 {
		var c hdtnContact
		if err := in.Decode(&c); err != nil {
			refuse(err)
			return
		}
		line += strings.Count(text[at:in.InputOffset()], "\n")
		at = int(in.InputOffset())
		p.hdtn(&c, line)
	}
}

// checkJSON validates the whole text, since readHDTN stops at the end of the list. It reports whether to read on.
// A stored file only gets a warning, so that the record of its run still opens.
func (p *planner) checkJSON(text string) bool {
	bad, isDamaged := errors.AsType[*jsontext.SyntacticError](jsonv2.Unmarshal([]byte(text), new(jsontext.Value)))
	if !isDamaged {
		return true
	}
	problem := schema.SyntaxProblem(p.file, 1+strings.Count(text[:bad.ByteOffset], "\n"), bad.Err.Error())
	problem.Mistake = "syntax"
	problem.Warning = p.stored
	p.Report.Put(problem)
	return p.stored
}

// hdtn adds a contact, read as a row of a table.
func (p *planner) hdtn(c *hdtnContact, line int) {
	row := &csvRow{
		Report: p.Report, notes: &p.notes, file: p.file, line: line,
		columns: []string{"source", "dest", "startTime", "endTime", "owlt", "rate"},
		cells:   []string{c.Source.String(), c.Dest.String(), c.Start.String(), c.End.String(), c.Light.String(), c.Bits.String()},
	}
	for _, rate := range []json.Number{c.Mbits, c.Megabit} {
		if c.Bits == "" && rate != "" {
			row.cells[5] = rate.String() + "e6"
		}
	}
	at := span{}
	row.seconds("startTime", &at.start)
	row.seconds("endTime", &at.end)
	ids := [2]string{p.nodeID(row, "source"), p.nodeID(row, "dest")}
	var light schema.Duration
	if row.text("owlt") != "" && row.seconds("owlt", &light) && light > 0 {
		at.values.latency = new(schema.Constant(min(light, schema.MaxLatency)))
	}
	if text := row.text("rate"); text != "" {
		var rate float64
		if _, err := fmt.Sscan(text, &rate); err != nil || rate < 0 || rate > float64(schema.MaxBitRate) {
			row.drop("bad_value", "rate", "is not a rate", "ignored")
		} else {
			at.values.bandwidth = new(schema.BitRate(rate))
		}
	}
	if !row.bad && row.bound("endTime", at.end) {
		p.contact(row, ids, false, at)
	}
}
