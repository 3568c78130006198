package trace

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPayloadEqualComparesEveryField(t *testing.T) {
	for field := range reflect.TypeFor[Payload]().Fields() {
		var changed Payload
		setNonZero(reflect.ValueOf(&changed).Elem().FieldByIndex(field.Index))
		same := changed
		assert.False(t, changed.Equal(&Payload{}), field.Name)
		assert.True(t, changed.Equal(&same), field.Name)
	}
}

func setNonZero(v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		v.SetString("x")
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
	case reflect.Array:
		setNonZero(v.Index(0))
	case reflect.Struct:
		setNonZero(v.Field(0))
	default:
		v.Set(reflect.ValueOf(1).Convert(v.Type()))
	}
}
