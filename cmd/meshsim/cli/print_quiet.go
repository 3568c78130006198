package cli

import "strings"

// Scripts parse the output of -q, so its wording is frozen, while the wording for people may
// change. TestQuietOutputIsFrozen pins it.

// comparisonWording is wording for the notes and causes of a comparison, which the packages
// rerun and trace write in their plain form.
func (p *printer) comparisonWording(plain string) string {
	return p.Wording(frozenComparison.Replace(plain), plain)
}

var frozenComparison = strings.NewReplacer(
	"one recording ends early, at event", "a record ends early; everything is the same up to event",
	"; the runs are identical up to that event", ", its last",
	"this run completed", "this run reached its end",
	"use this binary's command check to test whether the runs", "the command check says whether its runs",
	" and earlier events", ", and further back",
)

// frozenCheckNames are the names that identify the checks of external check in -q and --json,
// by their plain names.
var frozenCheckNames = map[string]string{
	"responds to start": "answers start",
	"handles an ordinary message (type MESSAGE, payload {})": "takes an ordinary message (type MESSAGE, payload {})",
	"handles a message of an unknown type":                   "takes a message of a type that it does not know",
	"handles a message of 1 MB":                              "takes a message of 1 MB",
	"handles a broadcast":                                    "takes a broadcast",
	"drops a duplicate message":                              "refuses a message that it has seen",
	"drops an unverified message":                            "refuses a message that is not verified",
	"handles a message for another node":                     "takes a message for another node",
	"handles a message from its application":                 "takes a message that its application submits",
	"handles a link going down":                              "takes the news that a link went down",
	"handles a link coming up":                               "takes the news that a link came up",
	"handles a change in a link's latency":                   "takes the news that a link became slower",
	"handles its timers":                                     "takes its own timers",
	"restarts with its saved state":                          "starts again after a crash, with its state",
	"restarts without its saved state":                       "starts again after a crash that took its state",
	"exits when the run ends":                                "ends by itself when the run is over",
	"gives the same responses in a second run":               "gives the same answers when it is asked again",
}
