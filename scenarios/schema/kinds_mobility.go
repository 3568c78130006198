package schema

// Mobility is an entry [[mobility]].
type Mobility struct {
	Kind MobilityKind `toml:",kind" required:"true"`
}

// MobilityKind is a kind of movement: RandomWaypoint or MovementFile.
type MobilityKind interface{ isMobilityKind() }

// mobilityKinds is the table of movements.
var mobilityKinds = tableOf([]rowOf[MobilityKind]{
	{"random_waypoint", "each node moves in a straight line to a random point of the area at a random speed, pauses for a random time, and repeats", RandomWaypoint{}},
	{"file", "movements from a file, such as a table of time, node, x and y, GPX, or the output of SUMO or BonnMotion", MovementFile{}},
})

// RandomWaypoint moves nodes from one random point of the area to the next.
type RandomWaypoint struct {
	Nodes NodeSet       `toml:"nodes" default:"*" doc:"the nodes that move; \"*\" and random nodes exclude those that another entry moves"`
	Speed SpeedRange    `toml:"speed" default:"[\"0.5m/s\", \"1.5m/s\"]" doc:"speed of each leg, uniformly distributed; 0.001m/s … 100000m/s"`
	Pause DurationRange `toml:"pause" default:"[\"0s\", \"2m\"]" zero:"kept" doc:"pause after each leg, uniformly distributed"`
}

// MovementFile reads the movements of nodes from a file.
type MovementFile struct {
	Path string `toml:"path" required:"true" doc:"path of the movement file, relative to the scenario. A numeric id, such as 7, gets the prefix n"`

	Present  string `toml:"present" enum:"always recorded" doc:"when a node has links; recorded: from its first record until its last, or at all times if it has only a start position. Default: always, or recorded with activity"`
	Activity string `toml:"activity" doc:"path of SUMO's activity file, which gives the times at which nodes come and go"`
}

// Absences reports whether the nodes come and go.
func (k MovementFile) Absences() bool {
	return k.Present == "recorded" || k.Present == "" && k.Activity != ""
}

func (RandomWaypoint) isMobilityKind() {}
func (MovementFile) isMobilityKind()   {}
