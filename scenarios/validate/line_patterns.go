package validate

import (
	"regexp/syntax"
	"slices"

	"meshsim/scenarios/schema"
)

// MatchesNoLine reports whether a valid pattern for a command's output can never match.
func MatchesNoLine(pattern string) bool {
	re, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil {
		return false
	}
	program, err := syntax.Compile(re.Simplify())
	return err == nil && !matchesSomeLine(program)
}

// checkMatchesALine refuses such a pattern, since a check on it could never fail.
func checkMatchesALine(s *schema.Scenario, r *schema.Report, key, pattern string) {
	const never = "can never match: a pattern sees one line at a time, without its newline, and ^ and $ match only at its ends"
	switch {
	case !MatchesNoLine(pattern):
	case s.MustOpen():
		r.Lint("never_matches", key, pattern, never)
	default:
		r.Add(key, pattern, never)
	}
}

// matchesSomeLine searches for a path to a match that reads no newline, and nothing before ^ or after $.
func matchesSomeLine(program *syntax.Prog) bool {
	type state struct {
		pc           uint32
		begun, ended bool
	}
	seen := map[state]bool{}
	var reaches func(state) bool
	reaches = func(s state) bool {
		if seen[s] {
			return false
		}
		seen[s] = true
		inst := program.Inst[s.pc]
		s.pc = inst.Out
		switch inst.Op {
		case syntax.InstMatch, syntax.InstFail:
			return inst.Op == syntax.InstMatch
		case syntax.InstNop, syntax.InstCapture:
			return reaches(s)
		case syntax.InstAlt, syntax.InstAltMatch:
			return reaches(s) || reaches(state{inst.Arg, s.begun, s.ended})
		case syntax.InstEmptyWidth:
			anchor := syntax.EmptyOp(inst.Arg)
			s.ended = s.ended || anchor&(syntax.EmptyEndLine|syntax.EmptyEndText) != 0
			tooLate := s.begun && anchor&(syntax.EmptyBeginLine|syntax.EmptyBeginText) != 0
			return !tooLate && reaches(s)
		}
		s.begun = true
		fitsInLine := slices.ContainsFunc(inst.Rune, func(r rune) bool { return r != '\n' })
		return fitsInLine && !s.ended && reaches(s)
	}
	return reaches(state{pc: uint32(program.Start)})
}
