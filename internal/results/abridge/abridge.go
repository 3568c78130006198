// Package abridge tells printers how to shorten an explanation, whose own text is frozen for -q and --json.
package abridge

import "slices"

// Hints say how to shorten one explanation.
type Hints struct {
	Reason  string            // the likeliest reason, which follows the answer's first line; may be empty
	Split   string            // how faults have split the mesh, which follows the answer; may be empty
	Answers map[string]string // lines of the answer, and their forms for people, such as with rounded values
	Cases   map[string]int    // titles of the accounts that list similar cases, and how many of those are worth showing
}

// Limit sets how many steps of an account are worth showing.
func (h *Hints) Limit(title string, steps int) {
	if h.Cases == nil {
		h.Cases = map[string]int{}
	}
	h.Cases[title] = steps
}

// Reword gives a line of the answer a form for people, unless it has one.
func (h *Hints) Reword(line, forPeople string) {
	if h.Answers == nil {
		h.Answers = map[string]string{}
	}
	if h.Answers[line] == "" {
		h.Answers[line] = forPeople
	}
}

// ForPeople returns the reworded answer. It omits a line whose new form would repeat another line.
func (h Hints) ForPeople(answer []string) (lines []string) {
	for _, line := range answer {
		switch reworded := h.Answers[line]; {
		case reworded == "" || reworded == line:
			lines = append(lines, line)
		case !slices.Contains(answer, reworded):
			lines = append(lines, reworded)
		}
	}
	if h.Reason != "" {
		lines = slices.Insert(lines, min(1, len(lines)), h.Reason)
	}
	if h.Split != "" {
		lines = append(lines, h.Split)
	}
	return lines
}
