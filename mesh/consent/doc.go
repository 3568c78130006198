// Package consent answers requests to a node's human, by the protocol HCP.
// docs/spec/protocols.md, "Consent", has the rules.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Package mesh writes the messages, because even a node without a [Gate] completes its application's requests.
package consent
