package usercode

// Refusal is the panic with which a node rejects a trust model that can't try proofs. A crash embeds it.
type Refusal string

func (r Refusal) refuses() bool { return r != "" }

// Refused reports whether v is or embeds a Refusal that is not empty.
func Refused(v any) bool {
	r, ok := v.(interface{ refuses() bool })
	return ok && r.refuses()
}
