package features_test

// apart is a field in which b is 200 m from a, at twice the range. a sends it 100 messages, at 10,
// 20, … 1000 ms.
const apart = `duration = "10s"
[topology]
kind = "field"
range = "100m"
area = "1m"
[[node]]
id = "a"
x = "0m"
y = "0m"
[[node]]
id = "b"
x = "200m"
y = "0m"
[routing]
strategy = "direct"
[[traffic]]
from = "a"
to = "b"
arrivals = "periodic"
interval = "10ms"
start = "10ms"
count = 100
`

// approach brings b into range after 0.505 s.
const approach = `mobility=[{kind="random_waypoint",nodes="b",speed="198m/s"}]`

// stays has b near a for the first 0.505 s of its movement file.
func stays(present string) []string {
	return sets(`node=[{id="a",x="0m",y="0m"},{id="b"}]`, `mobility=[{kind="file",path="stay.csv",present="`+present+`"}]`)
}

// atOrigin gives a in metres and b in degrees, and an origin that puts them in the same place.
var atOrigin = sets(`node=[{id="a",x="0m",y="0m"},{id="b",lat=47,lon=8}]`, `topology.origin_lat=47`, `topology.origin_lon=8`)

var fieldNoops = []noop{
	{"topology.field.origin_lat", apart, atOrigin, "traffic.delivered == 100", sets(`topology.origin_lat=47.01`)},
	{"topology.field.origin_lon", apart, atOrigin, "traffic.delivered == 100", sets(`topology.origin_lon=8.01`)},
	{"mobility.file.present=always", apart, stays("always"), "traffic.delivered == 100", stays("recorded")},
	{"mobility.file.present=recorded", apart, stays("recorded"), "traffic.delivered == 50", stays("always")},
	{"mobility.file.activity", apart,
		sets(`node=[]`, `traffic[0].from="n0"`, `traffic[0].to="n1"`, `mobility=[{kind="file",path="parked.tcl",activity="active.tcl"}]`),
		"traffic.delivered == 50", sets(`mobility=[{kind="file",path="parked.tcl"}]`)},
	{"topology.field.sites", apart, sets(`node=[]`, `topology.sites="near.csv"`), "traffic.delivered == 100", sets(`topology.sites="far.csv"`)},
	{"topology.file.sites", apart, sets(`node=[]`, `topology={kind="file",path="pair.csv",sites="slow.csv"}`),
		"traffic.delivered == 50", sets(`topology.sites="quick.csv"`)},
	{"topology.contacts.sites", apart, sets(`node=[]`, `topology={kind="contacts",path="passes.csv",sites="slow.csv"}`),
		"traffic.delivered == 50", sets(`topology.sites="quick.csv"`)},
	{"topology.field", apart, sets(`topology.range="200m"`), "traffic.delivered == 100", sets(`topology.range="199m"`)},
	{"topology.field.range", apart, sets(`topology.range="0.2km"`), "traffic.delivered == 100", sets(`topology.range="199.999m"`)},
	{"topology.field.nodes", apart, sets(`node=[]`, `topology.nodes=3`, `traffic[0].from="n0"`, `traffic[0].to="each"`), "traffic.delivered == 200", sets(`topology.nodes=2`)},
	{"topology.field.area", apart, sets(`node=[{id="a"},{id="b"}]`), "traffic.delivered == 100", sets(`topology.area="100km"`)},
	{"node.x", apart, sets(`node[1].x="100m"`), "traffic.delivered == 100", sets(`node[1].x="101m"`)},
	{"node.y", apart, sets(`node[1].x="0m"`, `node[1].y="-100m"`), "traffic.delivered == 100", sets(`node[1].y="-101m"`)},
	{"mobility.random_waypoint", apart, sets(approach), "traffic.delivered == 50", sets(`mobility=[]`)},
	{"mobility.random_waypoint.nodes", apart, sets(approach), "traffic.delivered == 50", sets(`mobility[0].nodes="a"`)},
	{"mobility.random_waypoint.speed", apart, sets(approach), "traffic.delivered == 50", sets(`mobility[0].speed="150m/s"`)},
	{"mobility.random_waypoint.pause", apart, sets(approach, `topology.area="300m"`, `mobility[0].speed="9000m/s"`, `mobility[0].pause="0s"`), "traffic.delivered > 5 && traffic.delivered < 90", sets(`mobility[0].pause="1h"`)},
	{"mobility.file", apart, sets(`node=[{id="a",x="0m",y="0m"},{id="b"}]`, `mobility=[{kind="file",path="visit.csv"}]`), "traffic.delivered == 51", sets(`mobility=[]`)},
}
