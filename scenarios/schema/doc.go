// Package schema is the scenario language: the structs that a TOML scenario is decoded
// into, and the tables that drive decoding, encoding, checks and the reference page.
//
// Begin with Scenario in scenario.go; its struct tags define the keys. To add a key, add a
// field with tags. To add a kind (of topology, fault, traffic …), add a struct, a row in
// the table Kinds, and its marker method.
//
//	scenario.go, session.go, knowledge.go     tables of the language
//	radio.go                                  [radio] and its defaults, [routing.managed]
//	sweep.go                                  the table of the command sweep
//	kinds.go, kinds_*.go, kind_markers.go     kinds, and the keys of each
//	latency.go, size.go, outage.go, drawn.go  values with a form of their own
//	quantity*.go                              quantities with units, and how they are written
//	schema.go, family.go                      struct tags, defaults, values that have kinds
//	decode.go, encode.go, lines.go, check.go  TOML to Go and back; lines for messages; bounds
//	origin.go, override.go, files.go          where a scenario came from, --set, embedded files
//	names.go, merge.go                        ranges of nodes; included files
//	jsonschema.go                             the JSON Schema for editors
//	problem.go                                errors and warnings with their place
package schema
