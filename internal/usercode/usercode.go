// Package usercode tells users' code from meshsim's own. Only the former needs copies of what it is given.
package usercode

import "reflect"

// builtIn holds exact types, because a marker method would also mark users' types that embed ours.
var builtIn = map[reflect.Type]bool{}

// MarkBuiltIn spares the types of some values the copies and checks that users' code gets. Only init may call it.
func MarkBuiltIn(values ...any) {
	for _, v := range values {
		builtIn[reflect.TypeOf(v)] = true
	}
}

// Type reports whether v counts as users' code, as everything does that isn't marked.
func Type(v any) bool { return !builtIn[reflect.TypeOf(v)] }
