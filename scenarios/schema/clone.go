package schema

import (
	"reflect"

	"meshsim/sim"
)

// Clone returns a deep copy of the scenario.
func (s *Scenario) Clone() *Scenario {
	c := *s
	copyReferences(reflect.ValueOf(&c).Elem())
	return &c
}

// copyReferences replaces everything that a value refers to by copies.
func copyReferences(v reflect.Value) {
	if !v.CanSet() {
		return // an unexported field: no other package can change it
	}
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			copyReferences(v.Field(i))
		}
	case reflect.Slice:
		if v.IsNil() {
			return
		}
		list := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
		reflect.Copy(list, v)
		for i := range list.Len() {
			copyReferences(list.Index(i))
		}
		v.Set(list)
	case reflect.Pointer:
		if !v.IsNil() {
			p := reflect.New(v.Type().Elem())
			p.Elem().Set(v.Elem())
			copyReferences(p.Elem())
			v.Set(p)
		}
	case reflect.Interface:
		if !v.IsNil() {
			own := reflect.New(v.Elem().Type()).Elem()
			own.Set(v.Elem())
			copyReferences(own)
			v.Set(own)
		}
	case reflect.Map:
		if !v.IsNil() {
			m := reflect.MakeMap(v.Type())
			for it := v.MapRange(); it.Next(); {
				own := reflect.New(v.Type().Elem()).Elem()
				own.Set(it.Value())
				copyReferences(own)
				m.SetMapIndex(it.Key(), own)
			}
			v.Set(m)
		}
	}
}

// WithSeed returns a copy of the scenario with another seed.
func (s *Scenario) WithSeed(seed sim.Seed) *Scenario {
	c := s.Clone()
	c.Seed = seed
	return c
}
