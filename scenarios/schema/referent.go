package schema

import (
	"errors"
	"reflect"
	"strings"
)

// Referent says what the value of a key refers to.
type Referent uint8

const (
	RefersToNothing  Referent = iota
	RefersToNode              // the key accepts the id of a node
	RefersToNodeList          // the key accepts ids only in a list
	RefersToLink              // the key accepts the name of a link
)

// ReferentOf returns what a key of the scenario, such as fault[0].nodes, refers to.
func ReferentOf(s *Scenario, key string) (Referent, error) {
	steps, ok := parsePath(key)
	if !ok {
		return RefersToNothing, errors.New("is not a key; allowed: a path such as fault[0].nodes")
	}
	v := reflect.ValueOf(s)
	var field reflect.StructField // the last one on the path
	var name string
	for _, step := range steps {
		if step.index < 0 {
			if v, field, ok = fieldOf(v, step.key); !ok {
				return RefersToNothing, errors.New("this scenario has no key " + step.key + " there")
			}
			name = step.key
			continue
		}
		if t := v.Type(); t == reflect.TypeFor[NodeSet]() || t == reflect.TypeFor[Target]() {
			v = v.FieldByName("IDs")
		}
		if v.Kind() != reflect.Slice {
			return RefersToNothing, errors.New(step.outside(nil, false))
		}
		if problem := step.outside(make([]any, v.Len()), true); problem != "" {
			return RefersToNothing, errors.New(problem)
		}
		v = v.Index(step.index)
	}
	isString := v.Kind() == reflect.String
	switch t := field.Type; {
	case t == reflect.TypeFor[LinkSet](), isString && name == "link":
		return RefersToLink, nil
	case t == reflect.TypeFor[NodeList](), t == reflect.TypeFor[NodeSet](), t == reflect.TypeFor[Target](),
		isString && KeyNamesNodes(name):
		return RefersToNode, nil
	case field.Tag.Get("text") == "nodes", name == "groups" && v.Type() == reflect.TypeFor[[]string]():
		return RefersToNodeList, nil
	}
	return RefersToNothing, nil
}

// fieldOf finds a key in a table or in its kind. An absent table has zero values.
func fieldOf(table reflect.Value, key string) (reflect.Value, reflect.StructField, bool) {
	if table.Kind() == reflect.Pointer && table.IsNil() {
		table = reflect.New(table.Type().Elem())
	}
	if table = reflect.Indirect(table); table.Kind() == reflect.Struct {
		for _, f := range reflect.VisibleFields(table.Type()) {
			name, option, _ := strings.Cut(f.Tag.Get("toml"), ",")
			if !f.IsExported() {
				continue
			}
			v := table.FieldByIndex(f.Index)
			if name == key || name == "" && strings.ToLower(f.Name) == key {
				return v, f, true
			}
			if option == "kind" {
				if v, f, ok := fieldOf(v.Elem(), key); ok {
					return v, f, true
				}
			}
		}
	}
	return reflect.Value{}, reflect.StructField{}, false
}
