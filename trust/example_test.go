package trust_test

import (
	"fmt"

	"meshsim/trust"
)

// strict blocks a peer at its first conflict, and otherwise follows the default rule.
type strict struct{ trust.StateMachine }

func (s strict) Judge(e trust.Evidence) trust.Level {
	if e.Kind == trust.Conflict {
		return trust.Blocked
	}
	return s.StateMachine.Judge(e)
}

// A peer lies once, and then tells the truth again. The default rule forgives it, but a custom rule needn't.
func Example() {
	history := []trust.Event{trust.Handshake, trust.Verified, trust.Conflict, trust.Verified}
	judge := func(model trust.Model) (levels []trust.Level) {
		level := trust.Unknown
		for _, kind := range history {
			level = model.Judge(trust.Evidence{Kind: kind, Level: level, Authenticated: true})
			levels = append(levels, level)
		}
		return levels
	}

	fmt.Println("default:", judge(trust.StateMachine{}))
	fmt.Println("strict: ", judge(strict{}))
	// Output:
	// default: [probing trusted probing trusted]
	// strict:  [probing trusted blocked blocked]
}
