package swarm

import (
	"math/bits"
	"slices"
	"strings"
	"sync"

	"meshsim/sim"
)

// The design is a covering array of strength two, built greedily with unassigned cells as in IPOG
// (Lei, Kacker, Kuhn, Okun, Lawrence, ECBS 2007). It has a row for each scenario of Period
// consecutive seeds. A row pins only the few factors that it needs for its pairs. The seed decides
// the others, so that longer campaigns keep reaching new combinations of three and more features.

const (
	// Period is the number of seeds after which the design repeats: the default length of a campaign.
	Period = 100

	// minLarge is the minimum number of large scenarios in a period that have a given feature or word.
	minLarge = 3

	// Percentages of scenarios with radios. The large ones must have room for every preset.
	largeRadios, closeUpRadios = 36, 12

	// plainEvery is the number of wired scenarios per plain one, whose links have a constant latency,
	// perhaps a bandwidth, and no faults. Such links take the fast paths of netmodel, as most users' do.
	plainEvery = 7
)

// levels is a set of a factor's levels. Bit 0 means off, and bit i+1 means word i, or on.
type levels uint32

const off levels = 1

// pin restricts a factor to some levels.
type pin struct {
	factor int
	levels levels
}

// value is a feature or a word.
type value struct {
	pin
	pins []pin // pin, and all that it needs
}

// row holds the levels that each factor may have in a scenario.
type row struct {
	cells  []levels
	pinned int // number of times that cells were restricted
}

type design struct {
	factors []factor
	index   map[string]int // of factors, by name
	values  [][]value      // by factor and word
	rows    []row          // for each seed, the large scenario and then the close-ups

	// Seeds of the first period whose large scenarios have a rare preset, or can be full-size.
	rarePresetSeeds, fullSizeSeeds []sim.Seed
}

var theDesign = sync.OnceValue(newDesign)

func newDesign() *design {
	d := &design{factors: factors(), index: map[string]int{}}
	var free []levels
	for i, f := range d.factors {
		d.index[f.name] = i
		d.values = append(d.values, nil)
		for w := range max(1, len(f.words)) {
			p := pin{i, 2 << w}
			d.values[i] = append(d.values[i], value{p, d.withNeeds(p)})
		}
		free = append(free, d.all(i))
	}
	wired := map[bool]int{} // by size
	for i := range Period * (1 + CloseUps) {
		r, seed, large := row{cells: slices.Clone(free)}, i/(1+CloseUps), i%(1+CloseUps) == 0
		radio := (i-seed)*closeUpRadios%100 < closeUpRadios
		if large {
			radio = seed*largeRadios%100 < largeRadios
		}
		if !radio {
			wired[large]++
		}
		r.cells[d.index["plain"]] = onIf(!radio && wired[large]%plainEvery == 0)
		r.cells[d.index["large"]], r.cells[d.index["radio"]] = onIf(large), onIf(radio)
		d.rows = append(d.rows, r)
	}
	// From the least to the most room, and last the pairs of two words, which don't all fit.
	d.coverValues(false)
	d.coverPairs(1)
	d.coverPairs(0)
	d.coverValues(true)
	d.coverPairs(2)
	d.placeExtras()
	return d
}

// row returns the row of a campaign seed. column is as in choose.
func (d *design) row(of sim.Seed, column int) *row {
	return &d.rows[int(of%Period)*(1+CloseUps)+column]
}

func onIf(on bool) levels {
	if on {
		return 2
	}
	return off
}

func (d *design) all(factor int) levels { return 2<<max(1, len(d.factors[factor].words)) - 1 }

// withNeeds returns p and the pins that it implies.
func (d *design) withNeeds(p pin) []pin {
	pins, f := []pin{p}, &d.factors[p.factor]
	if p.levels&off != 0 {
		return pins
	}
	needs := f.needs
	if len(f.words) > 0 && bits.OnesCount32(uint32(p.levels)) == 1 {
		needs = slices.Concat(needs, wordNeeds[f.name+"="+f.words[p.levels.word()]])
	}
	for _, c := range needs {
		pins = append(pins, d.withNeeds(d.pinFor(c))...)
	}
	return pins
}

// word returns the index of the word in a set of one level.
func (l levels) word() int { return bits.TrailingZeros32(uint32(l)) - 1 }

func (d *design) pinFor(c condition) pin {
	i := d.indexOf(c.factor)
	set := d.all(i) &^ off
	if c.words != nil {
		set = 0
		for _, w := range c.words {
			set |= 2 << slices.Index(d.factors[i].words, w)
		}
	}
	if c.negated {
		set = d.all(i) &^ set
	}
	return pin{i, set}
}

func (d *design) indexOf(factor string) int {
	i, ok := d.index[factor]
	if !ok {
		panic("campaign: the generator has no factor " + factor)
	}
	return i
}

// coverValues pins each value of the details, or of the other factors, in minLarge large scenarios.
func (d *design) coverValues(details bool) {
	large := d.pinFor(with("large"))
	// Backwards, because later factors have more conditions and so fit into fewer rows.
	for _, v := range slices.Backward(slices.Concat(d.values...)) {
		var taken []int
		for d.factors[v.factor].detail == details && len(taken) < minLarge {
			taken = append(taken, d.place(append(slices.Clip(v.pins), large), taken))
		}
	}
}

// coverPairs pins each feasible pair of values that has the given number of words.
func (d *design) coverPairs(words int) {
	for i, f := range d.factors {
		for j, g := range d.factors[:i] {
			if f.detail || g.detail || min(1, len(f.words))+min(1, len(g.words)) != words {
				continue
			}
			for _, a := range d.values[i] {
				for _, b := range d.values[j] {
					d.coverPair(a, b)
				}
			}
		}
	}
}

// coverPair prefers a close-up, which is never cut off and has few other features.
func (d *design) coverPair(a, b value) {
	size := d.index["large"]
	for _, sizes := range []levels{off, d.all(size)} {
		for i := range d.rows {
			if cells := d.rows[i].cells; cells[a.factor] == a.levels && cells[b.factor] == b.levels && cells[size]&sizes != 0 {
				return
			}
		}
		if d.place(slices.Concat(a.pins, b.pins, []pin{{size, sizes}}), nil) >= 0 {
			return
		}
	}
}

// merged returns the pins with one for each factor, or nil if they contradict each other.
func merged(pins []pin) (all []pin) {
	for _, p := range pins {
		if i := slices.IndexFunc(all, func(q pin) bool { return q.factor == p.factor }); i < 0 {
			all = append(all, p)
		} else if all[i].levels &= p.levels; all[i].levels == 0 {
			return nil
		}
	}
	return all
}

// place applies the pins to the cheapest row that is not taken, and returns its index, or −1 if
// they fit nowhere.
func (d *design) place(pins []pin, taken []int) int {
	if pins = merged(pins); pins == nil {
		return -1
	}
	best, least := -1, 0
	for i := range d.rows {
		if cost, fits := d.cost(i, pins); fits && (best < 0 || cost < least) && !slices.Contains(taken, i) {
			best, least = i, cost
		}
	}
	if best < 0 {
		return best
	}
	r := &d.rows[best]
	for _, p := range pins {
		if r.cells[p.factor]&^p.levels != 0 {
			r.cells[p.factor] &= p.levels
			r.pinned++
		}
	}
	return best
}

// cost weighs two aims: few pins in each row, since features hide each other's bugs, and few pins of
// levels that are meant to be rare.
func (d *design) cost(i int, pins []pin) (cost int, fits bool) {
	r := &d.rows[i]
	for _, p := range pins {
		cell := r.cells[p.factor]
		if cell&p.levels == 0 {
			return 0, false
		}
		lost := cell &^ p.levels
		cost += 4 * bits.OnesCount32(uint32(lost))
		if f := &d.factors[p.factor]; lost&off != 0 && f.large+f.small == 0 {
			cost += 100
		} else if lost&off != 0 {
			cost += (100 - f.small) / 3
		}
	}
	return cost + r.pinned, true
}

// choices holds the level of each factor in a scenario.
type choices []levels

// choose completes a row at random. column is 0 for the large scenario of the campaign seed of, and
// i+1 for its close-up i.
func (d *design) choose(g generator, of sim.Seed, column int) choices {
	cells := d.row(of, column).cells
	if column == 0 && FullSize(of) {
		cells = d.fullSizeCells(of)
	}
	chosen := make(choices, len(cells))
	for i, f := range d.factors {
		var possible levels
		for _, v := range d.values[i] {
			if !slices.ContainsFunc(v.pins[1:], func(p pin) bool { return chosen[p.factor]&p.levels == 0 }) {
				possible |= v.levels & cells[i]
			}
		}
		draws, size := g.drawsFor("factor/"+f.name), min(column, 1)
		percent := [...]int{f.large, f.small}[size]
		if slices.ContainsFunc(f.likelyWith, func(c condition) bool { p := d.pinFor(c); return chosen[p.factor]&p.levels != 0 }) {
			percent = max(percent, likely)
		}
		switch on := draws.chance(percent); {
		case possible == 0 || !on && cells[i]&off != 0:
			chosen[i] = off
		case f.words == nil:
			chosen[i] = possible
		default:
			chosen[i] = f.chooseWord(draws, possible, favourites[f.name][size])
		}
	}
	return chosen
}

func (f *factor) chooseWord(d *draws, possible levels, favourites []string) levels {
	var all, favoured []string
	for i, w := range f.words {
		if possible&(2<<i) != 0 {
			if all = append(all, w); slices.Contains(favourites, w) {
				favoured = append(favoured, w)
			}
		}
	}
	if d.chance(70) && favoured != nil {
		all = favoured
	}
	return 2 << slices.Index(f.words, d.word(all))
}

// has reports whether a factor is on.
func (c choices) has(factor string) bool { return c[theDesign().indexOf(factor)] != off }

// wordOf returns the word of a factor, or "" if it is off.
func (c choices) wordOf(factor string) string {
	d := theDesign()
	if i := d.indexOf(factor); c[i] != off {
		return d.factors[i].words[c[i].word()]
	}
	return ""
}

// keyOf returns the feature or key that a factor stands for.
func keyOf(factor string) string {
	key, _, _ := strings.Cut(factor, "/")
	return key
}
