package main

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/types/typeutil"
)

// survey knows which code of a package deals with restarts and timers.
type survey struct {
	info           *types.Info
	restartCode    []ast.Node          // blocks and case clauses
	changes        map[*types.Var]bool // fields that a method assigns to: state, unlike settings
	elementsChange map[*types.Var]bool // likewise for their elements
	inTags         map[*types.Var]bool // fields in the tags of timers; changing one cancels a timer
}

// restartName matches the functions that begin or end the life of a node, a session or an
// entry. They cover packages that never see a mesh.Start input.
var restartName = regexp.MustCompile(`^(Start|Crash|[rR]estart|resume|reconnect|abandon|[fF]orget)$|^(reset|stop)[A-Z]|Restarted$`)

func newSurvey(pkg *packages.Package) *survey {
	s := &survey{info: pkg.TypesInfo, changes: map[*types.Var]bool{}, elementsChange: map[*types.Var]bool{}, inTags: map[*types.Var]bool{}}
	all := functions(pkg.Syntax...)
	calls := map[types.Object][]ast.Node{}
	for _, f := range all {
		if restartName.MatchString(f.Name.Name) {
			s.restartCode = append(s.restartCode, f.Body)
		}
		for n := range ast.Preorder(f.Body) {
			s.noteRestartBranch(n)
			if f.Recv != nil {
				s.noteChanges(n)
			}
			if call, ok := n.(*ast.CallExpr); ok && s.callee(call) != nil {
				calls[s.callee(call)] = append(calls[s.callee(call)], call)
				s.noteTag(call)
			}
		}
	}
	for grown := true; grown; { // add the functions that only restart code calls
		grown = false
		for _, f := range all {
			sites := calls[s.info.Defs[f.Name]]
			if len(sites) > 0 && !s.inRestart(f.Body) && !slices.ContainsFunc(sites, func(n ast.Node) bool { return !s.inRestart(n) }) {
				s.restartCode, grown = append(s.restartCode, f.Body), true
			}
		}
	}
	return s
}

func (s *survey) inRestart(n ast.Node) bool {
	return slices.ContainsFunc(s.restartCode, func(r ast.Node) bool { return r.Pos() <= n.Pos() && n.End() <= r.End() })
}

// noteRestartBranch notes a branch that is taken on a Start input or on a peer's new incarnation.
func (s *survey) noteRestartBranch(n ast.Node) {
	switch n := n.(type) {
	case *ast.IfStmt:
		if contains(n.Cond, s.detectsRestart) {
			s.restartCode = append(s.restartCode, n.Body)
		}
	case *ast.CaseClause:
		if slices.ContainsFunc(n.List, func(e ast.Expr) bool { return s.isConstant(e, "Start") || contains(e, s.detectsRestart) }) {
			s.restartCode = append(s.restartCode, n)
		}
	}
}

func (s *survey) detectsRestart(n ast.Node) bool {
	b, ok := n.(*ast.BinaryExpr)
	return ok && (b.Op == token.EQL && s.isConstant(b.Y, "Start") ||
		b.Op == token.GTR && strings.HasSuffix(strings.ToLower(types.ExprString(b.Y)), "incarnation"))
}

func (s *survey) noteChanges(n ast.Node) {
	for _, target := range targets(n) {
		if element, ok := target.(*ast.IndexExpr); ok {
			s.elementsChange[s.fieldOf(element.X)] = true
		} else {
			s.changes[s.fieldOf(target)] = true
		}
	}
}

func (s *survey) noteTag(call *ast.CallExpr) {
	if !s.setsTimer(call) {
		return
	}
	for n := range ast.Preorder(call.Args[1]) {
		if f := s.fieldOf(n); f != nil {
			s.inTags[f] = true
		}
	}
}

// targets returns what a statement assigns to.
func targets(n ast.Node) []ast.Expr {
	switch n := n.(type) {
	case *ast.AssignStmt:
		return n.Lhs
	case *ast.IncDecStmt:
		return []ast.Expr{n.X}
	}
	return nil
}

// fieldOf returns the field that a node selects, or nil.
func (s *survey) fieldOf(n ast.Node) *types.Var {
	if selector, ok := n.(*ast.SelectorExpr); ok {
		if f, ok := s.info.Uses[selector.Sel].(*types.Var); ok && f.IsField() {
			return f.Origin()
		}
	}
	return nil
}

func (s *survey) isConstant(e ast.Expr, name string) bool {
	if qualified, ok := e.(*ast.SelectorExpr); ok {
		e = qualified.Sel
	}
	id, ok := e.(*ast.Ident)
	_, constant := s.info.Uses[id].(*types.Const)
	return ok && constant && id.Name == name
}

func (s *survey) callee(call *ast.CallExpr) *types.Func {
	if f, ok := typeutil.Callee(s.info, call).(*types.Func); ok {
		return f.Origin()
	}
	return nil
}

// setsTimer reports whether a call is a Wake(after, tag) or a WakeOwn.
func (s *survey) setsTimer(call *ast.CallExpr) bool {
	f := s.callee(call)
	return f != nil && strings.HasPrefix(f.Name(), "Wake") && len(call.Args) == 2
}

func (s *survey) addsToTime(n ast.Node) bool {
	call, ok := n.(*ast.CallExpr)
	return ok && s.callee(call) != nil && s.callee(call).FullName() == "(meshsim/clock.Time).Add"
}

// setsDeadline reports whether an assignment sets a field to a later time, or to never. This is how
// code without Wake keeps its timers.
func (s *survey) setsDeadline(target, value ast.Expr) bool {
	return s.fieldOf(target) != nil && (s.isConstant(value, "Never") || s.addsToTime(value))
}

// changesTimer reports whether a statement sets or cancels a timer.
func (s *survey) changesTimer(statement ast.Stmt) bool {
	switch n := statement.(type) {
	case *ast.ExprStmt:
		call, ok := n.X.(*ast.CallExpr)
		return ok && s.callee(call) != nil && (s.setsTimer(call) || strings.HasSuffix(s.callee(call).Name(), "Timer") && !strings.HasPrefix(s.callee(call).Name(), "on"))
	case *ast.AssignStmt:
		if len(n.Lhs) == 1 && s.setsDeadline(n.Lhs[0], n.Rhs[0]) {
			return true
		}
	}
	return slices.ContainsFunc(targets(statement), func(e ast.Expr) bool { return s.inTags[s.fieldOf(e)] })
}
