package trace

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testmem"
)

// Equal follows the tables, so this also finds a member that has no row or belongs to no kind.
func TestEveryMemberOfPayloadIsAField(t *testing.T) {
	for field := range reflect.TypeFor[Payload]().Fields() {
		var changed Payload
		setNonZero(reflect.ValueOf(&changed).Elem().FieldByIndex(field.Index))
		same := changed
		assert.False(t, changed.Equal(&Payload{}), "Payload.%s needs a row in fields.go, listed by a kind in kinds.go", field.Name)
		assert.True(t, changed.Equal(&same), field.Name)
	}
}

func TestCloneSharesNoList(t *testing.T) {
	for _, member := range reflect.VisibleFields(reflect.TypeFor[Event]()) {
		if member.Type.Kind() != reflect.Slice {
			continue
		}
		var e Event
		list := reflect.ValueOf(&e).Elem().FieldByIndex(member.Index)
		setNonZero(list)
		c := e.Clone()
		assert.Equal(t, e, c)
		assert.NotEqual(t, list.Pointer(), reflect.ValueOf(c).FieldByIndex(member.Index).Pointer(), "Clone must copy %s", member.Name)
	}
}

func TestCloneWithoutListsDoesNotAllocate(t *testing.T) {
	e := sampleEvent(SessionOpen, 1)
	e.Because = nil
	assert.Zero(t, testmem.AllocsPerRun(100, func() { e = e.Clone() }))
}

// TestRecordsAreUnambiguous checks that a marker cannot be mistaken for a kind, a value or
// another marker. Otherwise two different runs could have the same digest.
func TestRecordsAreUnambiguous(t *testing.T) {
	for _, k := range Kinds() {
		assert.LessOrEqual(t, len(kinds[k].fields), 64, "%v: setPayload has one bit per field", k)
		var markers []byte
		for _, f := range kinds[k].fields {
			switch f.storage {
			case afterMarker:
				assert.NotContains(t, Kinds(), Kind(f.marker), "the marker of %s is a kind", f.name)
				assert.NotContains(t, markers, f.marker, "%v: %s needs a marker of its own", k, f.name)
				markers = append(markers, f.marker)
			case inRecord:
				assert.Empty(t, markers, "%v: %s must precede the optional fields", k, f.name)
			}
		}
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
