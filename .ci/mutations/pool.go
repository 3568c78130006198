package main

import (
	"math/rand/v2"
	"slices"
)

// perKind is how many mutations of each kind go into one build. Building costs more than
// carrying mutations that are never turned on.
const perKind = 60

// pool holds the mutations that have not been drawn yet.
type pool struct {
	byKind map[string][]*mutation // each in a random order
	random *rand.Rand
}

func newPool(all []*mutation, random *rand.Rand) *pool {
	p := &pool{map[string][]*mutation{}, random}
	random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	for _, m := range all {
		p.byKind[m.kind] = append(p.byKind[m.kind], m)
	}
	return p
}

// batch takes the next mutations that build.
func (p *pool) batch() (batch []*mutation) {
	for _, kind := range kinds {
		list := p.byKind[kind]
		for full := len(batch) + perKind; len(list) > 0 && len(batch) < full; list = list[1:] {
			if list[0].builds() {
				batch = append(batch, list[0])
			}
		}
		p.byKind[kind] = list
	}
	return batch
}

// order draws from the reached mutations of a batch, each kind as likely as the others. When it
// needs a kind that only a later batch can supply, it returns the rest to the pool.
func (p *pool) order(batch []*mutation, reached func(*mutation) bool) (drawn []*mutation) {
	ready := map[string][]*mutation{}
	for _, m := range batch {
		if reached(m) {
			ready[m.kind] = append(ready[m.kind], m)
		}
	}
	for left := slices.Clone(kinds); len(left) > 0; {
		i := p.random.IntN(len(left))
		if list := ready[left[i]]; len(list) > 0 {
			drawn, ready[left[i]] = append(drawn, list[0]), list[1:]
		} else if len(p.byKind[left[i]]) == 0 {
			left = slices.Delete(left, i, i+1)
		} else {
			break
		}
	}
	for kind, list := range ready {
		p.byKind[kind] = append(list, p.byKind[kind]...)
	}
	return drawn
}
