package campaign

import (
	"cmp"
	"fmt"

	"meshsim/explain/fixes"
	"meshsim/explain/suspects"
	"meshsim/internal/text/human"
	"meshsim/scenarios/schema"
)

// suspectDetail says where a suspect is, and what value it has in s.
func suspectDetail(s, repaired *schema.Scenario, change fixes.Change, isSince bool) string {
	suspect := change.Suspect
	if suspect.Kind == suspects.Setting && !change.IsDoubtful() && !isSince {
		return withPlace(suspect, settingDetail(s, repaired, change))
	}
	return withPlace(suspect, undoDetail(withDefaults(suspect, s, repaired), isSince))
}

// withDefaults spells out the default of a key that one side omits, or sets to its default.
func withDefaults(s *suspects.Suspect, now, undone *schema.Scenario) *suspects.Suspect {
	spelt := *s
	orDefault := func(value string, scenario *schema.Scenario) string {
		if standard := fixes.ValueOf(scenario, s.Name); value == "" && standard != "" && s.Kind == suspects.Setting {
			return standard + " (the default)"
		}
		return value
	}
	spelt.Now, spelt.Reference = orDefault(s.Now, now), orDefault(s.Reference, undone)
	return &spelt
}

func withPlace(s *suspects.Suspect, text string) string {
	if s.Line == 0 && s.Kind != suspects.Link || text == "" {
		return text
	}
	return s.Place() + ": " + text
}

// undoPhrase continues "it passes". It returns "" if the phrase for any other repair fits.
func undoPhrase(s *suspects.Suspect, isSince bool) string {
	reference := human.ClipBytes(s.Reference, maxDetailBytes)
	switch {
	case s.Doubt != "" && s.Kind == suspects.Link && s.Now == "":
		return "with " + s.Doubt
	case s.Doubt != "":
		return "without " + s.Doubt
	case s.IsOfFile():
		return "with the earlier content of " + s.Name
	case s.Property == "node":
		return fmt.Sprintf("if link %s names %s instead of %s", s.Name, reference, s.Now)
	case s.Property == suspects.WholeRow && s.Reference == "":
		return "without the new row of link " + s.Name
	case s.Property == suspects.WholeRow:
		return "if the row of link " + s.Name + " is restored"
	case s.Property != "":
		return ""
	case s.Kind == suspects.Link && s.Reference == "":
		return "without the new link " + s.Name
	case s.Kind == suspects.Link && s.Now == "":
		return "if link " + s.Name + " is restored"
	case s.Kind == suspects.Link:
		return fmt.Sprintf("if link %s is %s", s.Name, reference)
	case isSince && s.Reference == "":
		return "without the new " + s.Name
	case s.Reference == "":
		return ""
	}
	return "with " + s.Name + " = " + reference
}

// undoDetail gives the present value of a suspect, and any earlier one.
func undoDetail(s *suspects.Suspect, isSince bool) string {
	subject := s.Name
	if s.Kind == suspects.Link {
		subject = "link " + s.Name
	}
	if s.Property != "" {
		subject = "the " + s.Property + " of " + subject
	}
	value := func(text string) string { return cmp.Or(human.ClipBytes(text, maxDetailBytes), "absent") }
	switch {
	case s.IsOfFile():
		return ""
	case isSince:
		return fmt.Sprintf("%s is now %s, and was %s", subject, value(s.Now), value(s.Reference))
	case s.Property == "node":
		return fmt.Sprintf("only this link names %s, so it may be misspelt", s.Now)
	case s.Kind == suspects.Link && s.Now == "":
		return "add a link, such as " + s.Name + ", or check whether a row is missing"
	case s.Doubt != "":
		return fmt.Sprintf("%s is %s, far from the usual value; check it, since meshsim can't know the right one", subject, value(s.Now))
	}
	return fmt.Sprintf("%s is %s", subject, value(s.Now))
}
