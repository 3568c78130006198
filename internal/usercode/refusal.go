package usercode

// Refusal is the panic with which a node rejects a trust model that can't try proofs.
type Refusal string
