package mesh

import "meshsim/internal/core/usercode"

// WatchPayloads has changed called for the first custom payload that users' code receives with other
// content than it was signed with. Payloads are opaque, so they can't be copied instead.
func (k *Keyring) WatchPayloads(changed func(typ string, p Payload)) { k.onChange = changed }

// signedPayload is a custom payload, with its fingerprint at the time of signing.
type signedPayload struct {
	ring        *Keyring
	payload     Payload
	fingerprint uint64
}

// watch returns nil for a payload that can't change.
func (k *Keyring) watch(p Payload) *signedPayload {
	_, raw := p.(RawPayload)
	if p == nil || !raw && !usercode.Type(p) {
		return nil
	}
	return &signedPayload{k, p, k.fingerprint(p)}
}

func (s *signedPayload) check(typ string) {
	if k := s.ring; k.onChange != nil && k.fingerprint(s.payload) != s.fingerprint {
		k.onChange(typ, s.payload)
		k.onChange = nil
	}
}

// fingerprint hashes a payload's JSON. It ignores the order of members and elements, which varies if they
// come from a map.
func (k *Keyring) fingerprint(p Payload) (sum uint64) {
	defer func() { _ = recover() }() // a sealed payload can do without a working AppendJSON
	k.scratch = p.AppendJSON(k.scratch[:0])
	var item uint64
	for _, c := range k.scratch {
		switch c {
		case ' ', '\n', '\t':
		case ',', '{', '}', '[', ']':
			sum += mum(item, salts[0])
			item = 0
		default:
			item = item*257 + uint64(c)
		}
	}
	return sum + mum(item, salts[0])
}
