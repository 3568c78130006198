package effective

import (
	"cmp"
	"slices"

	"meshsim/scenarios/schema"
)

// Expression returns the field that holds an expectation's expression.
func Expression(x *schema.Expect) *string {
	for _, text := range []*string{&x.Always, &x.Eventually, &x.Stays, &x.Within, &x.Settles} {
		if *text != "" {
			return text
		}
	}
	return &x.AtEnd
}

// Name returns the name of an expectation in results.
func Name(x *schema.Expect) string { return cmp.Or(x.Name, *Expression(x)) }

// FollowsAllFaults reports whether an expectation has after = "*", and no fault has that name.
func FollowsAllFaults(x *schema.Expect, faults []schema.Fault) bool {
	return x.After == "*" && !slices.ContainsFunc(faults, func(f schema.Fault) bool { return f.Name == x.After })
}

// Follows reports whether an expectation's limit counts from one of the faults.
func Follows(x *schema.Expect, f schema.Fault, faults []schema.Fault) bool {
	return x.After != "" && x.After == f.Name || FollowsAllFaults(x, faults)
}
