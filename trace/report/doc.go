// Package report makes one page of HTML of a run, or of two beside each other: what was
// expected and what came of it, what became of the messages, the mesh with its links,
// and how all of that went over time.
// Most users don't need this package; docs/go.md lists the ones that they need.
//
// A Collector gathers what the page shows from the events of the run, in one pass. What
// it keeps grows with the mesh, not with the length of the run. What only the scenario
// knows is handed in. Everything that users named is escaped by html/template.
//
// docs/report.md is the user's guide. The sections below give the details that it omits.
//
// # The command
//
// "meshsim report --json" prints {"page","runs":[{"scenario","seed","verdict","digest"}]}.
// The command runs a failed scenario three times: once for the page, once to collect the events
// that led to the failure, and once without its faults.
//
// If a trace's run can't be repeated, the page can't tell adversaries from honest nodes. It then
// lists the nodes that lost trust, and counts all nodes. It shows only the radio links that the
// trace mentions, without arrows.
//
// # Maps and charts
//
// The map of a field has north up. If nodes move, the hops of a journey stay where they happened.
//
// The tooltip of a radio link gives the level and margin of each direction, or the range of
// received levels if a node moves. A node's tooltip lists the eight strongest radios that it
// hears. The chart "Frames" includes acknowledgements, and shows failed unicast tries and lost
// acknowledgements in orange.
//
// The timeline of a run with trust shows trust in adversaries, and the false claims accepted so
// far. The section "Claims" lists the first and last false acceptances.
//
// # Limits
//
//   - A journey omits duplicates above 300 steps, further hops above 2,000, and the segments of
//     a session.
//   - The first 2²⁰ trust changes and false acceptances are kept, so the times of later blocks
//     are missing. The slider follows only the first 150,000 changes, and says so after them.
//   - Above 150 nodes, the trust matrix shows up to 40 adversaries, and the 40 honest nodes that
//     trust the most of them.
//   - Above 60 nodes, the map omits some node labels. The map of a field shows names and numbers
//     only in tooltips above 60 nodes, or above 150 if no node moves.
//   - The map of a field omits the traffic on links if the run has over 1,500 links. It omits the
//     links too if there are over 10,000 at the start, or over 150,000 contacts at the slider's
//     steps.
//
// The page for 50 nodes and 100,000 messages has 0.3 MB. The page for 500 walkers over one hour,
// on 2.2 km × 2.2 km with a range of 100 m and epidemic routing, has 0.7 MB.
package report
