// Package cipmodel is the reference model of handshakes, of the validity and retries of CIP messages,
// and of the registry. It is written from docs/spec/protocols.md, and reads only a run's events and payloads.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package cipmodel
