package rules

import (
	"time"

	"github.com/tidwall/gjson"
)

// helloText is a ROUTE_HELLO.
type helloText struct {
	Heard []string
	Seqno uint64
}

func (t *helloText) read(j *jsonReader) {
	for key := range j.members {
		switch key {
		case "heard":
			t.Heard = readList(j, (*jsonReader).string)
		case "seqno":
			t.Seqno = j.uint()
		}
	}
}

// advertText is a LINK_STATE.
type advertText struct {
	Age    time.Duration
	Links  []advertLink
	Origin string
	Seqno  uint64
}

type advertLink struct {
	Cost time.Duration
	To   string
}

func (t *advertText) read(j *jsonReader) {
	for key := range j.members {
		switch key {
		case "age_ns":
			t.Age = time.Duration(j.int())
		case "links":
			t.Links = readList(j, readAdvertLink)
		case "origin":
			t.Origin = j.string()
		case "seqno":
			t.Seqno = j.uint()
		}
	}
}

func readAdvertLink(j *jsonReader) (l advertLink) {
	for key := range j.members {
		switch key {
		case "cost_ns":
			l.Cost = time.Duration(j.int())
		case "to":
			l.To = j.string()
		}
	}
	return l
}

// vectorsText is a DISTANCE_VECTOR.
type vectorsText struct{ Routes []vectorText }

type vectorText struct {
	Destination string
	Offered     bool // false: retracted
	Metric      time.Duration
}

func (t *vectorsText) read(j *jsonReader) {
	for key := range j.members {
		if key == "routes" {
			t.Routes = readList(j, readVector)
		}
	}
}

func readVector(j *jsonReader) (t vectorText) {
	for key := range j.members {
		switch key {
		case "destination":
			t.Destination = j.string()
		case "metric_ns":
			t.Offered = j.value.Type == gjson.Number
			t.Metric = time.Duration(j.int())
		}
	}
	return t
}
