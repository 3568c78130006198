package effective

import "meshsim/scenarios/schema"

// Expression returns the field that holds an expectation's expression.
func Expression(x *schema.Expect) *string {
	for _, text := range []*string{&x.Always, &x.Eventually, &x.Stays, &x.Within, &x.Settles} {
		if *text != "" {
			return text
		}
	}
	return &x.AtEnd
}
