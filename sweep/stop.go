package sweep

// minSeeds is the least number of values on which stop_when ends a point. An outcome that
// occurs in one run of ten is among 30 runs with a probability of 96 %.
const minSeeds = 30

// nextLook returns the number of seeds after which stop_when looks at a point again, given
// that of its last look, or 0. The looks are fixed and no run starts beyond the next one, so
// the runs that are made do not depend on the number of workers or on their timing.
func (p *Plan) nextLook(last int) int {
	if p.Stop == nil {
		return p.Seeds.Count()
	}
	return min(max(minSeeds, last+10, last+last/8), p.Seeds.Count())
}

// precise reports whether some runs meet stop_when. A sample without variance never does:
// it shows only that exceptions are rare, not how rare or how large.
func (p *Plan) precise(runs []*Run) bool {
	s := p.metric(p.Stop.Metric).summarize(runs, p.Stop.Confidence.Float())
	return s.N >= minSeeds && s.varies() && s.Reliable && s.HalfWidth <= float64(p.Stop.HalfWidth)
}

// stopsAt reports whether the first seeds of a point have all been run, and meet stop_when.
func (p *Plan) stopsAt(point, seeds int, runs map[runKey]*Run) bool {
	if p.Stop == nil {
		return false
	}
	first := make([]*Run, seeds)
	for i := range first {
		if first[i] = runs[runKey{p.Points[point].ID, p.Seeds.At(i)}]; first[i] == nil {
			return false
		}
	}
	return p.precise(first)
}

// seedsNeeded returns the number of seeds after which a point meets stop_when, and whether it
// does. Otherwise the point needs all seeds, as far as these runs show.
func (p *Plan) seedsNeeded(point int, runs map[runKey]*Run) (seeds int, met bool) {
	for seeds < p.Seeds.Count() && !met {
		seeds = p.nextLook(seeds)
		met = p.stopsAt(point, seeds, runs)
	}
	return seeds, met
}
