package schema

// CommandLine is a binary and its arguments.
type CommandLine []string

// Output holds regular expressions for the lines that a node's command prints on stdout or stderr.
type Output struct {
	Never string            `toml:"never" doc:"a regular expression; a line of output that matches it fails the run"`
	Count map[string]string `toml:"count" doc:"regular expressions by name; program('ID').NAME is the number of matching lines, for a client in its last run"`
}

// Client makes a node's command a workload, which is expected to exit.
type Client struct {
	Every        Duration `toml:"every" min:"1ms" max:"8760h" doc:"time between runs of the command; default: it runs once"`
	Timeout      Duration `toml:"timeout" default:"10s" min:"1ms" max:"8760h" doc:"a run that takes this long is killed, and counts as failed"`
	UntilSuccess bool     `toml:"until_success" default:"false" doc:"with every: stop after the first run that exits with status 0"`
	Stdin        string   `toml:"stdin" doc:"the text that each run can read from its standard input; it may have placeholders"`

	Op       []string `toml:"op" doc:"the operation that each run adds to [history], such as [\"put\", \"k\", \"{id}-{n}\"]. Exit status 0 completes it; otherwise it may or may not take effect"`
	Result   string   `toml:"result" doc:"for get: a regular expression whose one group finds the value in stdout; default: all of stdout, without surrounding white space"`
	Missing  string   `toml:"missing" doc:"for get: a regular expression for the output that means that there is no value, whatever the exit status. Without result, an empty stdout with status 0 also means that"`
	Mismatch string   `toml:"mismatch" doc:"for cas: a regular expression for the output that means that the comparison failed, whatever the exit status"`
}
