// Package program lets a program in any language be a node, or run above one. It sends the
// program one question at a time, as a line of JSON, and virtual time stands still until
// the answer comes. So a run with programs is as exact as one without, if the programs
// answer the same questions alike.
// Most users don't need this package; docs/go.md lists the ones that they need.
//
// Begin with Set, all programs of a run, and Host, one program in all its lives.
//
//	set.go          starts and ends all programs of a run
//	host.go         asks one program, and records its answers
//	question.go     the lines that a program gets
//	answer.go       what a program may answer; resolve.go checks it against the mesh
//	node.go, app.go the two modes: mesh.Node, and mesh.Protocol above the built-in node
//	recording.go    recorded answers, which replace the programs in a replay
//	process*.go     the process of one life
//	watchdog.go     its time limits
//	pairing.go      checks that each question gets exactly one line
//	conformance.go  what `meshsim external check` asks; conformance_cases.go, its table
//
// This is the only package of a run that has processes, goroutines and a wall clock: to
// notice that a program hangs.
//
// docs/spec/nodes.md defines the requests and responses. The sections below add the rarer cases.
//
// # Processes
//
// Programs start before the first event, in the folder of the scenario or failure file. Their
// environment has TZ=UTC, PYTHONHASHSEED=0, MESHSIM_NODE=id and no GO… variables. On Linux, address
// space randomisation is off. A program that can't start gives exit status 2. Any other error of a
// program fails the run, which reports the node, the request and the end of stderr.
//
// A program is killed 1 s after the request stop. When a run ends or is interrupted, meshsim kills
// each program's process group; on Windows, child processes may survive.
//
// If a program does not echo the field request, a stray line on stdout fails the run only later, by
// the next restart or the end of the run. If the program reads ahead on another thread, a late response
// can even be mistaken for the response to stop. The echo is omitted from the trace.
//
// # Recording and permissions
//
// Every response is a program_answer event, which is always traced and is part of the digest. Traces
// and failure files store the responses, and the SHA-256 of the files named in exec; meshsim warns if
// those files change. The commands replay, explain, inspect and diff use the stored responses, and need
// the program only to explain a failure that an oracle found. The commands shrink, blame, fork, sweep
// and fuzz make new runs, so they always need it.
//
// Data files can start programs only with --allow-exec:
//
//   - A failure file or trace is recognised by its contents, or by the extension .fail.toml, .mtrace,
//     .jsonl, .ndjson, .gz or .zst. It may refer only to embedded files, and to those named by --set
//     or --vary.
//   - A network is recognised by the extension of a network format, compressed or not. It may refer
//     to any file.
//
// Extensions are case-insensitive. Standard input is recognised only by its contents.
//
// # Mode node
//
// Built-in nodes answer a program's protocol messages, even if the scenario doesn't use that protocol.
// If an envelope is both kept and delivered or forwarded, its later packets are marked as injected.
//
// "to": "*" sends one frame to every node in radio range, and floods the envelope over the node's wires,
// except to the previous hop. The field cancel withdraws frames that are not yet committed, and ends
// their repeats. To be able to cancel a new envelope, give it an id, which must be a version 4 UUID.
// "meshsim external check" sends rssi_mdb and snr_mdb only to a program that has used "*" or cancel.
//
// # WebSockets
//
// Under meshaio.py, "import websockets" loads meshws.py, whose docstring lists the supported API. Each
// WebSocket message travels in a STREAM envelope, which is retransmitted after 0.5 s with exponential
// backoff. Between programs, a message takes two requests.
//
// In mode node, a program reaches only its neighbours, and exchanges envelopes with built-in nodes as
// JSON, one per WebSocket message. meshsim reads only message_type and payload from the JSON that the
// program sends.
//
//	{"message_type": "PUSH_REFLECTION", "payload": {"id": "r1", "text": "hello", "author": "n0"},
//	 "origin": "n0", "destination": "*", "hops": ["n3"], "envelope_id": "…", "created_at": "…"}
//
// A built-in node accepts connections on any port, but only after it has sent the program a message;
// connect waits until then. To reach the program, the built-in node uses an existing connection, or
// else the program's lowest listening port. It never retransmits.
package program
