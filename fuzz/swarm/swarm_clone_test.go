package swarm

import (
	"reflect"
	"testing"

	"meshsim/sim"
	"meshsim/tests/testsize"
)

// Variants are changed clones, and drawn scenarios have every key that a clone must copy.
func TestCloneOfDrawnScenarioSharesNothing(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for seed := range sim.Seed(100) {
		s := DraftLarge(seed).FilledIn()
		if path := sharedPart(reflect.ValueOf(s), reflect.ValueOf(s.Clone())); path != "" {
			t.Fatalf("seed %d: the clone shares %s", seed, path)
		}
	}
}

// sharedPart names exported memory that two equal values have in common; "" if there is none.
func sharedPart(a, b reflect.Value) string {
	switch a.Kind() {
	case reflect.Pointer, reflect.Interface:
		if a.IsNil() {
			return ""
		}
		if a.Kind() == reflect.Pointer && a.Pointer() == b.Pointer() {
			return a.Type().String()
		}
		return sharedPart(a.Elem(), b.Elem())
	case reflect.Map, reflect.Slice:
		if a.Len() > 0 && a.Pointer() == b.Pointer() {
			return a.Type().String()
		}
		for i := 0; a.Kind() == reflect.Slice && i < a.Len(); i++ {
			if part := sharedPart(a.Index(i), b.Index(i)); part != "" {
				return part
			}
		}
	case reflect.Struct:
		for i := range a.NumField() {
			if f := a.Type().Field(i); f.IsExported() {
				if part := sharedPart(a.Field(i), b.Field(i)); part != "" {
					return f.Name + ": " + part
				}
			}
		}
	}
	return ""
}
