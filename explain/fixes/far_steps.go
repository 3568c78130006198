package fixes

import "meshsim/scenarios/edit"

// The reach of a search beyond that of multiples, as factors.
const (
	firstFarStep = 32
	maxGrowth    = 1 << 19 // it takes a window of 30 s to half a year
	maxShrinkage = 512
)

// mayShrinkFar reports whether a key may be divided by up to maxShrinkage. No default is that far off.
func (c *Search) mayShrinkFar(key string) bool {
	return tradeOffs.has(key) && c.writtenValues()[key] != ""
}

// varyBy is vary for a multiple of the setting's value.
func (c *Search) varyBy(k edit.Setting, factor float64, allowed func(Repair) bool) Trial {
	if v, ok := scaled(k, factor); ok {
		return c.vary(k, v, allowed)
	}
	return Trial{}
}

// farStep returns a fix beyond the reach of multiples, if there is one. One run with a huge value shows whether
// growing can help at all.
func (c *Search) farStep(k edit.Setting, allowed func(Repair) bool) []Trial {
	if raised.has(k.Key) && c.helps(c.varyBy(k, maxGrowth, allowed)) {
		for factor := float64(firstFarStep); factor <= maxGrowth; factor *= 4 {
			if t := c.varyBy(k, factor, allowed); c.helps(t) {
				return []Trial{t}
			}
		}
	}
	if !c.mayShrinkFar(k.Key) {
		return nil
	}
	for divisor := float64(firstFarStep); divisor <= maxShrinkage; divisor *= 4 {
		t := c.varyBy(k, 1/divisor, allowed)
		if c.helps(t) {
			return []Trial{t}
		}
		if t.Verdict == "" || c.addsOverhead(t) || c.DropsTraffic(t) {
			break
		}
	}
	return nil
}

// largerStep returns a fix that goes further than one that other seeds have refuted, or nil.
// It tries the furthest value, from which weigh comes back to the smallest step that holds.
func (c *Search) largerStep(tooSmall Trial, allowed func(Repair) bool) *Trial {
	key := tooSmall.Repair[0].Name
	k, hasValue := c.originalValues().byKey[key]
	var t Trial
	switch {
	case !hasValue:
	case raised.has(key):
		t = c.varyBy(k, maxGrowth, allowed)
	case c.mayShrinkFar(key) && !c.addsOverhead(tooSmall):
		t = c.varyBy(k, 1./maxShrinkage, allowed)
	}
	if c.helps(t) && c.weigh(&t) {
		return &t
	}
	return nil
}
