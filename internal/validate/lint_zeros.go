package validate

import (
	"reflect"
	"strings"

	"meshsim/scenarios/schema"
)

// lintZeros warns about the tables of a loaded scenario that an invalid zero has made look like Go literals.
// It compares a table with its completed form. A real literal leaves most keys zero, and expects their defaults.
func lintZeros(r *schema.Report, path string, edited, full reflect.Value) {
	var changed []string
	kept := 0
	for _, f := range schema.Schemas[edited.Type()].Fields {
		old, now := edited.Field(f.Index), full.Field(f.Index)
		switch {
		case f.Kind && !old.IsNil() && old.Elem().Type() == now.Elem().Type():
			lintZeros(r, path, old.Elem(), now.Elem())
		case schema.IsTable(f.Type), f.Type.Kind() == reflect.Pointer && schema.IsTable(f.Type.Elem()) && !old.IsNil():
			lintZeros(r, schema.JoinKey(path, f.Key), reflect.Indirect(old), reflect.Indirect(now))
		case f.Type.Kind() == reflect.Slice && schema.IsTable(f.Type.Elem()):
			for i := range old.Len() {
				lintZeros(r, schema.ElementPath(schema.JoinKey(path, f.Key), i), old.Index(i), now.Index(i))
			}
		case f.Kind || !f.Fallback.IsValid() || f.Fallback.IsZero() || now.IsZero():
		case old.IsZero():
			changed = append(changed, f.Key+" = "+schema.FormatValue(now))
		default:
			kept++
		}
	}
	if len(changed) > 0 && kept >= len(changed) {
		r.Put(schema.Problem{ // without a place, because the zero is not in the file
			Key: path, Warning: true,
			Message: "has an invalid zero from Go code, so the run uses defaults instead of zeros: " + strings.Join(changed, ", "),
		})
	}
}
