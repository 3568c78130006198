package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// delay doubles and halves the delay of a timer, or the span to a deadline.
func (m *mutator) delay(call *ast.CallExpr) {
	if !m.setsTimer(call) && !m.addsToTime(call) {
		return
	}
	d := call.Args[0]
	m.add(wrongDelay, "2 * ("+m.of(d)+")", wrap{d, "mutationScales(" + on + ", ", ", 2, 1)"})
	m.add(wrongDelay, "("+m.of(d)+") / 2", wrap{d, "mutationScales(" + on + ", ", ", 1, 2)"})
}

// assignment mutates the parts of an assignment that sets a deadline or resets state.
func (m *mutator) assignment(s *ast.AssignStmt) {
	if s.Tok != token.ASSIGN || len(s.Lhs) != len(s.Rhs) {
		return
	}
	for i, target := range s.Lhs {
		if hasCall(target) {
			continue
		}
		kind := restartState
		if m.setsDeadline(target, s.Rhs[i]) {
			kind = timerLeftOut
		} else if !m.inRestart(s) {
			continue
		}
		if len(s.Lhs) > 1 { // otherwise it is the same as leaving the statement out
			m.add(kind, m.of(target), replaced(s.Rhs[i], m.of(target)))
		}
		m.replacement(s, target, s.Rhs[i])
	}
}

// replacement mutates a statement that replaces a struct with a fresh one: a field that it
// carries over is lost, or one that it resets is kept.
func (m *mutator) replacement(s ast.Stmt, target, value ast.Expr) {
	kept := on
	if address, ok := value.(*ast.UnaryExpr); ok {
		value, kept = address.X, on+" && mutationOld != nil"
	}
	literal, ok := value.(*ast.CompositeLit)
	if !ok {
		return
	}
	fields := fieldsOf(m.info.TypeOf(literal))
	for _, element := range literal.Elts {
		pair, ok := element.(*ast.KeyValueExpr)
		if !ok {
			return
		}
		fields = slices.DeleteFunc(fields, func(f *types.Var) bool { return f.Name() == m.of(pair.Key) })
		m.add(restartState, "zero "+m.of(pair.Key), wrap{pair.Value, "mutationZeroes(" + on + ", ", ")"})
	}
	for _, f := range fields {
		restore := fmt.Sprintf("; if %s {(%s).%s = mutationOld.%[3]s}}", kept, m.of(target), f.Name())
		m.add(restartState, "keep "+m.of(target)+"."+f.Name(), wrap{s, "{mutationOld := " + m.of(target) + "; ", restore})
	}
}

// loseState resets a field of the receiver before the first statement of restart code.
func (m *mutator) loseState(first ast.Stmt) {
	if m.decl.Recv == nil || len(m.decl.Recv.List[0].Names) == 0 {
		return
	}
	receiver := m.decl.Recv.List[0].Names[0]
	for _, f := range fieldsOf(m.info.TypeOf(receiver)) {
		field := receiver.Name + "." + f.Name()
		reset := fmt.Sprintf("%s = mutationZeroes(true, %[1]s)", field)
		if m.elementsChange[f.Origin()] && !m.changes[f.Origin()] || isMap(f.Type()) {
			reset = "clear(" + field + ")"
		}
		if m.changes[f.Origin()] || m.elementsChange[f.Origin()] {
			m.add(restartState, "reset "+field+"; "+m.of(first), wrap{first, "if " + on + " {" + reset + "}; ", ""})
		}
	}
}

func isMap(t types.Type) bool {
	_, ok := t.Underlying().(*types.Map)
	return ok
}
