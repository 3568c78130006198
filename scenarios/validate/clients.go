package validate

import (
	"regexp"
	"slices"
	"strings"

	"meshsim/scenarios/hosting/cmdspec"
	"meshsim/scenarios/schema"
)

var reportName = regexp.MustCompile(`^[A-Za-z_]\w{0,63}$`)

func checkOutput(s *schema.Scenario, r *schema.Report, table string, o *schema.Output) {
	checkPattern(r, table+".never", o.Never)
	checkMatchesALine(s, r, table+".never", o.Never)
	for _, name := range schema.SortedKeys(o.Count) {
		key := schema.JoinKey(table+".count", name)
		if !reportName.MatchString(name) || slices.Contains(cmdspec.Reports, name) {
			r.Add(key, nil, "is not a valid name; allowed: up to 64 letters, digits and _, not starting with a digit, "+
				"and none of %s", strings.Join(cmdspec.Reports, " "))
		}
		checkPattern(r, key, o.Count[name])
		checkMatchesALine(s, r, key, o.Count[name])
	}
}

// checkPattern returns nil for an invalid regular expression.
func checkPattern(r *schema.Report, key, pattern string) *regexp.Regexp {
	re, err := regexp.Compile(pattern)
	if err != nil {
		r.Add(key, pattern, "is not a regular expression in Go's syntax: %s", schema.Shorten(err.Error()))
	}
	return re
}

func (c commandCheck) client(table string, client *schema.Client) {
	if client.UntilSuccess && client.Every == 0 {
		c.Add(table+".until_success", true, "needs the key every, which is the time between attempts")
	}
	c.template(table+".stdin", client.Stdin)
	var op string
	if len(client.Op) > 0 {
		op = client.Op[0]
		c.operation(table+".op", client.Op)
	}
	for _, p := range []struct{ key, pattern, op string }{
		{"result", client.Result, "get"}, {"missing", client.Missing, "get"}, {"mismatch", client.Mismatch, "cas"},
	} {
		key := table + "." + p.key
		switch re := checkPattern(c.Report, key, p.pattern); {
		case p.pattern == "" || re == nil:
		case op != p.op:
			c.Add(key, p.pattern, "applies only to op = [%q, …]", p.op)
		case p.key == "result" && re.NumSubexp() != 1:
			c.Add(key, p.pattern, `needs exactly one group, around the value, as in 'value: (\S+)'`)
		case p.key != "result":
			checkMatchesALine(c.s, c.Report, key, p.pattern)
		}
	}
}

// operations are those of the built-in models, with their arguments.
var operations = map[string][]string{
	"register": {"get", "put VALUE", "cas OLD NEW"},
	"kv":       {"get KEY", "put KEY VALUE", "cas KEY OLD NEW"},
}

func (c commandCheck) operation(key string, op []string) {
	for _, word := range op {
		c.template(key, word)
	}
	if c.Touches("history") {
		return
	}
	if c.s.History == nil {
		c.Add(key, op, `needs a model to check it, such as history = { model = "kv" }`)
		return
	}
	var allowed []string
	for _, form := range operations[c.s.History.Model] {
		words := strings.Fields(form)
		if words[0] == op[0] && len(words) == len(op) {
			return
		}
		allowed = append(allowed, schema.RenderValue(words))
	}
	c.Add(key, op, "is not an operation of the model %s; allowed: %s", c.s.History.Model, strings.Join(allowed, " "))
}
