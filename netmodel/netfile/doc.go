// Package netfile reads files that describe networks, as programs and people save them. It
// knows no scenario: bytes become nodes, links and problems.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Begin with Parse in netfile.go. A reader reports what it finds to builder, which names
// nodes, reads values, merges links and collects notes.
//
//	netfile.go                       formats, and what Parse returns
//	text.go                          bytes to text, and names of nodes
//	table.go, csv.go, matrix.go      tables, of links or of latencies between all places
//	matrix_unread.go                 the rows and columns that a matrix leaves out
//	guess.go                         the check of every layout that was guessed
//	rocketfuel.go, sndlib.go         the formats of two collections of networks
//	gml.go, graphml.go, dot*.go      the formats of graph tools
//	json*.go, yaml.go                JSON, by the shapes that programs write
//	log.go, babel.go                 what network tools print
//	columns.go, times.go             the headers, units and times that all tables share
//	settings.go                      columns that set the keys of a scenario
//	located_formats.go               the formats without links
//	movement*.go, activity.go        sites and tracks; most formats become a sheet
//	geojson.go, meshtastic.go        further formats of sites
//	sense.go                         the checks of positions
//	words.go, attributes.go          the names of attributes, and what they say
//	dead_links.go, medium.go         links that don't work; tunnels and cables
//	quantity.go, canonical.go        numbers and their units
//	title.go                         the header of links below a title
//	shares.go, share_notes.go        the scale of a loss or quality; the warnings about it
//	loss_sources.go                  which of several losses and qualities counts
//	agreed_units.go, rereading.go    units that another column reveals; reading again with them
//	assume.go, notes.go              readings of ambiguous numbers; what is told of them
//	reference.go                     all tables, for the documentation
//
// Every reader is bounded. A file may nest 64 levels deep, Rules say how much it may hold,
// and nothing in a file makes a reader do more than read it: there are no entities to
// expand, no includes, no references to follow.
//
// A file is rejected only if it doesn't determine a network. A value that is guessed or skipped gets a warning
// with a Refusal, and the caller decides whether that is an error.
// If two attributes give the same quantity, a warning says which one is used.
// Positions x and y that look like degrees get a warning until the user assumes x=lon and y=lat,
// or x=m. Two different positions of a node at one time are an error. docs/spec/network-files.md has
// the other rules that users see.
//
// The lines of an ns-2 file may be in any order. A setdest starts where the node is and ends its
// previous move, and speed 0 stops the node. A BonnMotion file has a line "t x y t x y …" for
// each node, from time 0, or "t x y z …" after a first line #3D.
// A contact plan of four columns without a header can be source,target,start,end, or
// start,end,source,target, or t i j and one further column.
//
// Times are rounded to 1 ns, shares to 10⁻⁹, rates to 1 bit/s, all half up. Problems have
// the line and, in GML, GraphML and JSON, the entry, counted from 0: links[17].b.
package netfile
