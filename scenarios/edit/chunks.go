package edit

import "iter"

// Chunks returns the ranges of a list to try to remove, the longest first (Zeller, Hildebrandt:
// "Simplifying and isolating failure-inducing input", IEEE TSE 2002). The list may get shorter
// meanwhile.
func Chunks(size func() int) iter.Seq2[int, int] {
	return func(yield func(from, to int) bool) {
		for chunk := size(); chunk >= 1; chunk /= 2 {
			for end := size(); end > 0; {
				from, to := max(0, end-chunk), min(end, size())
				if to > from && !yield(from, to) {
					return
				}
				end = from
			}
		}
	}
}
