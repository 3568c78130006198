package earliest

import "slices"

// Overlap returns the intervals in which two links are both up, and whether there are any.
// A link without contacts is always up.
func Overlap(a, b []Contact) (common []Contact, ok bool) {
	if len(a) == 0 || len(b) == 0 {
		return slices.Concat(a, b), true
	}
	for len(a) > 0 && len(b) > 0 {
		if start, end := max(a[0].Start, b[0].Start), min(a[0].End, b[0].End); start < end {
			common = append(common, Contact{Start: start, End: end})
		}
		if a[0].End < b[0].End {
			a = a[1:]
		} else {
			b = b[1:]
		}
	}
	return common, len(common) > 0
}
