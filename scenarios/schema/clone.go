package schema

import (
	"reflect"
	"sync"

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
	switch v.Kind() {
	case reflect.Struct:
		for _, i := range referringFields(v.Type()) {
			copyReferences(v.Field(i))
		}
	case reflect.Slice:
		if v.IsNil() {
			return
		}
		list := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
		reflect.Copy(list, v)
		if mayRefer(v.Type().Elem()) {
			for i := range list.Len() {
				copyReferences(list.Index(i))
			}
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
		if !v.IsNil() && mayRefer(v.Elem().Type()) {
			own := reflect.New(v.Elem().Type()).Elem()
			own.Set(v.Elem())
			copyReferences(own)
			v.Set(own)
		}
	case reflect.Map:
		if !v.IsNil() {
			m := reflect.MakeMap(v.Type())
			for it := v.MapRange(); it.Next(); {
				m.SetMapIndex(it.Key(), it.Value())
			}
			v.Set(m)
		}
	}
}

// mayRefer reports whether copies of a value of the type can share anything that can be changed.
func mayRefer(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Slice, reflect.Pointer, reflect.Interface, reflect.Map:
		return true
	case reflect.Struct:
		return len(referringFields(t)) > 0
	}
	return false
}

// referring has the results of referringFields, by type.
var referring sync.Map

// referringFields lists the fields of a struct that may refer to something. It leaves out those
// that are not exported: no other package can change them.
func referringFields(t reflect.Type) (fields []int) {
	if known, ok := referring.Load(t); ok {
		return known.([]int)
	}
	for i := range t.NumField() {
		if f := t.Field(i); f.IsExported() && mayRefer(f.Type) {
			fields = append(fields, i)
		}
	}
	referring.Store(t, fields)
	return fields
}

// WithSeed returns a copy of the scenario with another seed.
func (s *Scenario) WithSeed(seed sim.Seed) *Scenario {
	c := s.Clone()
	c.Seed = seed
	return c
}
