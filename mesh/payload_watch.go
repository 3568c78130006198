package mesh

import "meshsim/internal/usercode"

// WatchPayloads has changed called for the first custom payload that users' code receives with other
// content than it was signed with. Payloads are opaque, so they can't be copied instead.
// Until then, it is called with a nil payload for each one that is too old to compare.
func (k *Keyring) WatchPayloads(changed func(typ string, p Payload)) {
	k.onChange = changed
	k.watched = map[uint32]*signedPayload{}
}

// maxWatched bounds the payloads that are kept for comparison; the oldest is forgotten.
const maxWatched = 100_000

// signedPayload is a custom payload, with its fingerprint at the time of signing.
type signedPayload struct {
	ring        *Keyring
	payload     Payload
	fingerprint fingerprint
	varies      bool // it is known to render its items in varying order
}

// fingerprint holds hashes of the members and elements in a payload's JSON.
type fingerprint struct{ inOrder, anyOrder uint64 }

func (f *fingerprint) add(item uint64) {
	hash := mum(item, salts[0])
	f.inOrder = f.inOrder*257 + hash
	f.anyOrder += hash
}

// watch returns a payload's serial number, or 0 if it can't change.
func (k *Keyring) watch(p Payload) uint32 {
	_, raw := p.(RawPayload)
	if p == nil || !raw && !usercode.Type(p) {
		return 0
	}
	k.serial++
	delete(k.watched, k.serial-maxWatched)
	k.watched[k.serial] = &signedPayload{ring: k, payload: p, fingerprint: k.fingerprint(p)}
	return k.serial
}

func (k *Keyring) checkPayload(e *Envelope) {
	if e.watch == 0 || k.onChange == nil {
		return
	}
	switch s := k.watched[e.watch]; {
	case s == nil:
		k.onChange(e.Type, nil)
	case s.changed():
		k.onChange(e.Type, s.payload)
		k.onChange = nil
	}
}

// changed reports whether the payload differs from the signed one. A new order counts only if it is
// stable, because items that come from a map have no order.
func (s *signedPayload) changed() bool {
	const renderings = 1000 // a small map repeats its order up to 7 times in 8
	now := s.ring.fingerprint(s.payload)
	if now == s.fingerprint {
		return false
	}
	if now.anyOrder != s.fingerprint.anyOrder {
		return true
	}
	for i := 0; i < renderings && !s.varies; i++ {
		s.varies = s.ring.fingerprint(s.payload) != now
	}
	return !s.varies
}

func (k *Keyring) fingerprint(p Payload) (f fingerprint) {
	defer func() { _ = recover() }() // a sealed payload can do without a working AppendJSON
	k.scratch = p.AppendJSON(k.scratch[:0])
	var item uint64
	for _, c := range k.scratch {
		switch c {
		case ' ', '\n', '\t':
		case ',', '{', '}', '[', ']':
			f.add(item)
			item = 0
		default:
			item = item*257 + uint64(c)
		}
	}
	f.add(item)
	return f
}

func init() {
	usercode.MarkBuiltIn(new(announcement), new(cipMessage), new(lipMessage), new(HCPMessage), new(Bytes), new(OpenPayload))
}
