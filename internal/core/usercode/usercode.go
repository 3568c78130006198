// Package usercode tells users' code from meshsim's own. Only the former needs copies of what it is given.
package usercode

import (
	"reflect"
	"runtime" //meshsim:allow import: it only looks up the name of a function
	"strings"
)

// Type reports whether a user has declared the type of v, which must not be nil.
func Type(v any) bool {
	t := reflect.TypeOf(v)
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return isUsers(t.PkgPath())
}

// Func reports whether a user has declared a function, which must not be nil.
func Func(f any) bool {
	path, _, _ := strings.Cut(runtime.FuncForPC(reflect.ValueOf(f).Pointer()).Name(), ".")
	return isUsers(path)
}

// isUsers counts examples and external tests as users, so that they see what users see.
func isUsers(path string) bool {
	return !strings.HasPrefix(path, "meshsim/") || strings.HasPrefix(path, "meshsim/examples/") || strings.HasSuffix(path, "_test")
}
