package expect

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/file"
	"github.com/expr-lang/expr/parser"
	"github.com/expr-lang/expr/parser/lexer"

	"meshsim/internal/text/units"
)

// spellings are what people write for an operator that package expr spells differently.
var spellings = []struct{ written, correct string }{
	{"=>", ">="}, {"=<", "<="}, {"<>", "!="}, {"≥", ">="}, {"≤", "<="}, {"≠", "!="}, {"=", "=="},
	{"AND", "and"}, {"OR", "or"}, {"NOT", "not"}, {"&", "and"}, {"–", "-"}, {"−", "-"},
	{"‘", "'"}, {"’", "'"}, {"“", "'"}, {"”", "'"},
}

// foreignLoop matches loops as other languages write them, such as all(honest, n => …) or all(n in honest: …).
var foreignLoop = regexp.MustCompile(`\b(all|any|count|none) *\((\w+ +in |\w+ *, *(\(?\w+\)? *[=-]>|lambda |\|)|.* for \w+ in )`)

// bareQuantity is a number with a unit outside of quotes, and the spaces after it.
var bareQuantity = regexp.MustCompile(`(^|[^\pL\pN_.])([0-9]+(?:\.[0-9]+)?) ?(%|\pL+)($|[^\pL\pN_]) *`)

// spelling returns how to write what a syntax error is about, or "".
func spelling(at *file.Error, text string) string {
	// The spaces tell an error at the end of the text from one at its last character.
	_, err := parser.Parse(text + "  ")
	var syntax *file.Error
	lines := strings.Split(text, "\n")
	if !errors.As(err, &syntax) || at.Line > len(lines) {
		return ""
	}
	line := withoutTexts(lines[at.Line-1])
	before := len(string([]rune(line)[:min(at.Column, len([]rune(line)))])) // bytes up to the error
	for _, m := range bareQuantity.FindAllStringSubmatchIndex(line, -1) {
		if before < m[4] || before > m[1] {
			continue
		}
		number, unit := line[m[4]:m[5]], line[m[6]:m[7]]
		if _, u := parseQuantity(number + unit); u != plain {
			return fmt.Sprintf("a number with a unit needs quotes: write '%s%s'", number, unit)
		}
		if size, err := units.Bytes.Parse(number + unit); err == nil {
			return fmt.Sprintf("sizes are plain numbers of bytes: write %d", size)
		}
	}
	if foreignLoop.MatchString(line) {
		return "in a loop, # is the current node, as in all(honest, trust(#, 'n7') == 'blocked')"
	}
	for _, s := range spellings {
		from := max(0, before-len(s.written)+1)
		if i := strings.Index(line[from:], s.written); i >= 0 && from+i <= before {
			return fmt.Sprintf("write %s instead of %s", s.correct, s.written)
		}
	}
	return syntaxProblem(syntax, text)
}

// syntaxProblem describes a syntax error without the parser's terms, or returns "".
func syntaxProblem(at *file.Error, text string) string {
	code := withoutTexts(text)
	tokens, err := lexer.Lex(file.NewSource(text))
	switch {
	case err != nil && strings.ContainsAny(code, "'\"`"):
		return "missing closing quote"
	case err != nil:
		return ""
	case at.From < utf8.RuneCountInString(text):
		if i := slices.IndexFunc(tokens, func(t lexer.Token) bool { return t.From == at.From }); i >= 0 {
			return strings.Replace(at.Message, "token "+tokens[i].String(), tokens[i].Value, 1)
		}
		return ""
	case strings.TrimSpace(text) == "":
		return "is empty"
	case strings.Count(code, "(") > strings.Count(code, ")"):
		return "missing closing parenthesis"
	}
	return "unexpected end of expression"
}

// identifierAt returns the identifier of an expression that an error points at, or "".
func identifierAt(at *file.Error, text string) string {
	tree, err := parser.Parse(text)
	if err != nil {
		return ""
	}
	found := ast.Find(tree.Node, func(n ast.Node) bool {
		_, ok := n.(*ast.IdentifierNode)
		return ok && n.Location() == at.Location
	})
	if found == nil {
		return ""
	}
	return found.(*ast.IdentifierNode).Value
}

// directionHint explains a call such as link('a–b'). That name stands for both directions, and
// checking only one of them could pass a run that should fail.
func directionHint(c *call, inner *ast.CallNode) string {
	if len(c.of) != 2 || len(inner.Arguments) != 1 {
		return ""
	}
	if s, ok := inner.Arguments[0].(*ast.StringNode); ok {
		if a, b, ok := strings.Cut(s.Value, "–"); ok {
			return fmt.Sprintf(": write %s('%s', '%s') for one direction", c.name, strings.TrimSpace(a), strings.TrimSpace(b))
		}
	}
	return ""
}

// texts are quoted parts of an expression.
var texts = regexp.MustCompile("'[^']*'|\"[^\"]*\"|`[^`]*`")

// withoutTexts replaces quoted parts by underscores, so that columns stay the same.
func withoutTexts(line string) string {
	return texts.ReplaceAllStringFunc(line, func(s string) string { return strings.Repeat("_", utf8.RuneCountInString(s)) })
}

// elsewhere returns a hint for an unknown word that is known in another group, or that is
// the id of something, or "".
func (r *resolver) elsewhere(word string) string {
	if slices.Contains(r.env.Nodes, word) || slices.Contains(r.env.Faults, word) {
		return fmt.Sprintf(": names need quotes: write '%s'", word)
	}
	var found []string
	if _, isGroup := r.metrics().inGroup[word]; isGroup {
		return " (did you mean " + word + "?)"
	}
	for _, path := range keysOf(r.metrics().byPath) {
		if strings.HasSuffix(path, "."+word) || strings.HasSuffix(path, "."+word+"_ns") {
			found = append(found, path)
		}
	}
	if len(found) == 0 { // a misplaced group
		for _, group := range keysOf(r.metrics().inGroup) {
			if strings.HasSuffix(group, "."+word) || strings.HasSuffix(group, "."+word+"_ns") {
				found = append(found, group)
			}
		}
	}
	if len(found) == 0 {
		return r.env.didYouMean("", word, slices.SortedFunc(slices.Values(keysOf(r.metrics().byPath)), generalFirst))
	}
	slices.SortFunc(found, generalFirst)
	return " (did you mean " + strings.Join(found[:min(len(found), 3)], ", ") + "?)"
}

func generalFirst(a, b string) int {
	return cmp.Or(strings.Count(a, ".")-strings.Count(b, "."), strings.Compare(a, b))
}
