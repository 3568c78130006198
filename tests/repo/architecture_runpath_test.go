package repo_test

import (
	"bytes"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// markRunPath sets onRunPath in the files of the run path. Tests are never on it.
func markRunPath(sources map[string]*source) {
	imported := map[string]bool{} // by a file on the run path
	for grown := true; grown; {
		grown = false
		for _, s := range sources {
			reached := isWithin(s.dir(), runPath) || imported[module+"/"+s.dir()]
			if !reached || s.onRunPath || s.isTest() || isWithin(s.dir(), offRunPath) {
				continue
			}
			s.onRunPath, grown = true, true
			for _, spec := range s.file.Imports {
				name, _ := strconv.Unquote(spec.Path.Value)
				imported[name] = true
			}
		}
	}
}

// runPathDirs returns the sorted packages that markRunPath has marked.
func runPathDirs(sources map[string]*source) []string {
	var dirs []string
	for _, s := range sources {
		if s.onRunPath {
			dirs = append(dirs, s.dir())
		}
	}
	slices.Sort(dirs)
	return slices.Compact(dirs)
}

// isWithin reports whether a package is one of the roots or below one. The root "!DIR" leaves out DIR and all below it.
func isWithin(name string, roots []string) bool {
	for ; name != "." && !slices.Contains(roots, "!"+name); name = path.Dir(name) {
		if slices.Contains(roots, name) {
			return true
		}
	}
	return false
}

// bannedImports are packages that the run path must not use: they depend on the machine,
// its clocks and threads, on randomness without a seed, or on rounding that differs.
var bannedImports = []string{
	"context", "crypto/rand", "hash/maphash", "log", "log/slog", "math/cmplx", "math/rand", "math/rand/v2", "net", "os", "plugin",
	"runtime", "sync", "syscall", "testing", "unsafe",
}

// bannedNames are further functions and types that the run path must not use, with the
// rule that they break. Of math, only exactMath is allowed.
var bannedNames = map[string]string{
	"time.Now": "wallclock", "time.Since": "wallclock", "time.Until": "wallclock", "time.Sleep": "wallclock",
	"time.After": "wallclock", "time.AfterFunc": "wallclock", "time.Tick": "wallclock",
	"time.NewTimer": "wallclock", "time.NewTicker": "wallclock", "time.Timer": "wallclock", "time.Ticker": "wallclock",
	"time.Local": "wallclock", "(time.Time).Local": "wallclock", "time.LoadLocation": "wallclock",
	"maps.All": "maprange", "maps.Keys": "maprange", "maps.Values": "maprange", "maps.DeleteFunc": "maprange",
	"(reflect.Value).MapRange": "maprange", "(reflect.Value).MapKeys": "maprange",
	"(reflect.Value).Seq": "maprange", "(reflect.Value).Seq2": "maprange",
}

// exactMath are the functions of math that give the same result on every machine.
var exactMath = []string{"Sqrt", "Floor", "Abs"}

// The comment "//meshsim:allow RULE: WHY" allows a violation of one of these rules on its
// line or, if it is the only text there, on the next line.
var (
	allowable    = []string{"import", "wallclock", "goroutine", "maprange", "math", "float", "pointer"}
	allowPattern = regexp.MustCompile(`^//meshsim:allow (\w+): \S.{9,}$`)
)

// applyAllowances removes the problems that comments allow, and adds problems for comments
// without a reason or without effect.
func (s *source) applyAllowances(found []problem) []problem {
	for _, group := range s.file.Comments {
		for _, c := range group.List {
			if !strings.HasPrefix(c.Text, "//meshsim:") {
				continue
			}
			line := s.at(c.Pos())
			form := allowPattern.FindStringSubmatch(c.Text)
			if form == nil || !slices.Contains(allowable, form[1]) {
				found = append(found, problem{line, "allow", "want //meshsim:allow RULE: WHY, with a reason and a RULE of " + strings.Join(allowable, " ")})
				continue
			}
			covers := line
			if s.isAlone(c) {
				covers++
			}
			before := len(found)
			found = slices.DeleteFunc(found, func(p problem) bool { return p.line == covers && p.rule == form[1] })
			if len(found) == before {
				found = append(found, problem{line, "allow", "this comment allows nothing"})
			}
		}
	}
	return found
}

// isAlone reports whether there is only white space before a comment.
func (s *source) isAlone(c *ast.Comment) bool {
	end := s.fset.Position(c.Pos()).Offset
	start := bytes.LastIndexByte(s.text[:end], '\n') + 1
	return len(bytes.TrimSpace(s.text[start:end])) == 0
}

// runPathRules finds what the run path must not do.
func (s *source) runPathRules() []problem {
	var found []problem
	add := func(n ast.Node, rule, what string) { found = append(found, problem{s.at(n.Pos()), rule, what}) }
	rounded := map[ast.Expr]bool{} // products that are rounded explicitly
	ast.Inspect(s.file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.ImportSpec:
			name, _ := strconv.Unquote(n.Path.Value)
			if isWithin(name, bannedImports) {
				add(n, "import", name+" must not be used on the run path")
			}
		case *ast.GoStmt:
			add(n, "goroutine", "a run is one goroutine")
		case *ast.SelectStmt:
			add(n, "goroutine", "select chooses at random")
		case *ast.RangeStmt:
			if _, ok := rangedType(s.info.TypeOf(n.X)).(*types.Map); ok {
				add(n, "maprange", "the order of a map is random")
			}
		case *ast.Ident:
			if rule, what := s.bannedUse(n); rule != "" {
				add(n, rule, what)
			}
		case *ast.BasicLit:
			if n.Kind == token.STRING && strings.Contains(n.Value, "%p") {
				add(n, "pointer", "an address differs from run to run")
			}
		case *ast.CallExpr:
			if s.info.Types[n.Fun].IsType() && len(n.Args) == 1 && isFloat(s.info.TypeOf(n)) {
				rounded[ast.Unparen(n.Args[0])] = true
			}
		case *ast.BinaryExpr:
			if n.Op == token.MUL && !rounded[n] && s.fusable(n) {
				add(n, "float", "a later sum may be fused with this product on some machines: round it, float64(a*b)")
			}
		case *ast.AssignStmt:
			if n.Tok == token.MUL_ASSIGN && s.fusable(n.Lhs[0]) {
				add(n, "float", "a later sum may be fused with this product on some machines: write x = float64(x*y)")
			}
		}
		return true
	})
	return found
}

func (s *source) bannedUse(id *ast.Ident) (rule, what string) {
	obj := s.info.Uses[id]
	if obj == nil || obj.Pkg() == nil {
		return "", ""
	}
	name := obj.Pkg().Path() + "." + obj.Name()
	if f, ok := obj.(*types.Func); ok {
		name = f.FullName()
		if f.Pkg().Path() == "math" && !slices.Contains(exactMath, f.Name()) {
			return "math", name + " may round differently elsewhere"
		}
	}
	if rule, ok := bannedNames[name]; ok {
		return rule, name + " is not a function of scenario and seed"
	}
	return "", ""
}

// fusable reports whether an expression is a float computed at run time, so that the
// compiler may fuse it with a sum.
func (s *source) fusable(e ast.Expr) bool {
	tv := s.info.Types[e]
	return isFloat(tv.Type) && (tv.Value == nil || tv.Value.Kind() == constant.Unknown)
}

func isFloat(t types.Type) bool {
	if p, ok := t.(*types.TypeParam); ok {
		return types.Satisfies(types.Typ[types.Float64], p.Constraint().Underlying().(*types.Interface))
	}
	b, ok := t.Underlying().(*types.Basic)
	return ok && b.Info()&types.IsFloat != 0
}

// rangedType returns the type that a range loop over t sees, also for a type parameter.
func rangedType(t types.Type) types.Type {
	p, ok := t.(*types.TypeParam)
	if !ok {
		return t.Underlying()
	}
	constraint := p.Constraint().Underlying().(*types.Interface)
	for i := range constraint.NumEmbeddeds() {
		switch e := constraint.EmbeddedType(i).(type) {
		case *types.Union:
			return e.Term(0).Type().Underlying()
		default:
			return e.Underlying()
		}
	}
	return constraint
}
