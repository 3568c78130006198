package failure

// Repair is the table [record.repair]: the fix that fuzz or shrink found for the user's own scenario.
// A new search on the shrunk scenario would have less to test it on.
type Repair struct {
	Checksum string   `toml:"checksum" doc:"CRC-32 of the failed expectation and of [measure]. If they or the digest change, this table is ignored"`
	Scenario string   `toml:"scenario" doc:"name of the original scenario"`
	Faults   []string `toml:"faults" doc:"the generated faults with which the original failed"`
	Split    string   `toml:"split" doc:"how faults split the original's mesh"`

	Changes      []Change `toml:"changes" doc:"the fix, which is empty if the search found none"`
	Alternatives []string `toml:"alternatives" doc:"other keys whose defaults would do instead"`
	OriginalSet  []string `toml:"original_set" doc:"the arguments of --set that apply the fix to the original"`
	Set          []string `toml:"set" doc:"those that apply it to this file"`
	HasTrigger   bool     `toml:"has_trigger" default:"false" doc:"whether the fix survives another cause, such as a fault"`
	OthersFail   bool     `toml:"others_fail" default:"false" doc:"whether the fixed original fails another check"`

	Seeds         int64 `toml:"seeds" default:"0" min:"0" max:"1000000" doc:"the number of other seeds on which the fix was tested"`
	FailedWithout int64 `toml:"failed_without" default:"0" min:"0" max:"1000000" doc:"how many of them fail without it"`
	FailedWith    int64 `toml:"failed_with" default:"0" min:"0" max:"1000000" doc:"how many of them fail with it"`

	Unverified bool `toml:"unverified" default:"false" doc:"whether the failing seed's other faults weren't tried with the fix"`
}

// Change is an entry of Repair.Changes.
type Change struct {
	Kind string `toml:"kind" enum:"setting link" doc:"what it changes"`
	Name string `toml:"name" doc:"the key or link, as the original names it"`
	Old  string `toml:"old" doc:"the value that the original sets, if any"`
	New  string `toml:"new" doc:"the new value, unless that is the default"`
}
