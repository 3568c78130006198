package control

import (
	"math"
	"reflect"
	"regexp"
	"strings"

	"meshsim/internal/effective"
	"meshsim/scenarios"
	"meshsim/scenarios/internal/edit"
	"meshsim/scenarios/schema"
)

// keys lists keys or whole tables without their indexes, separated by spaces. An entry may end in =VALUE.
type keys string

const (
	// assumptions are the simulator's: no deployment can change them.
	assumptions keys = `mesh trust.settle routing.silent_breaks
		radio.collisions radio.capture radio.lock radio.noise radio.exponent radio.loss_1m radio.shadowing`

	// services start or replace a protocol, which changes the question.
	services keys = `routing.strategy routing.periodic session.enabled handshake.auto trust.model`
)

var index = regexp.MustCompile(`\[\d+\]`)

func (k keys) has(key string) bool {
	return isUnder(index.ReplaceAllString(key, ""), strings.Fields(string(k))...)
}

// isEnvironment reports whether a key belongs to links or nodes, as opposed to a protocol.
func isEnvironment(key string) bool { return isUnder(key, "link", "links", "node", "node_defaults") }

// isSwitch reports whether a key starts a protocol, and so matters even if that is not in use.
func isSwitch(key string) bool { return isUnder(key, "session.enabled", "handshake.auto") }

func isCoordinate(key string) bool {
	return isUnder(key, "node") && isUnder(fieldOf(key), "x", "y", "lat", "lon")
}

// valueIn returns the value that a run uses for a key. It is invalid if the key is omitted and has no default value.
func valueIn(s *scenarios.Scenario, key string) reflect.Value {
	for _, k := range edit.Settings(effective.Explicit((*schema.Scenario)(s))) {
		if k.Key == key && k.HasValue() {
			return reflect.Indirect(k.Value)
		}
	}
	return reflect.Value{}
}

// ValueOf returns the value that a run uses for a key, in TOML, or "" if there is none.
func ValueOf(s *scenarios.Scenario, key string) string {
	if v := valueIn(s, key); v.IsValid() {
		return schema.FormatValue(v)
	}
	return ""
}

// amountIn returns a number by which the values of a key can be ordered. Without a value, there is no limit.
// That is also the amount of all values that have no order.
func amountIn(s *scenarios.Scenario, key string) int64 {
	if key == "radio.power" || isUnder(key, "node") && fieldOf(key) == "power" {
		return powerIn(s, key)
	}
	v := valueIn(s, key)
	if !v.IsValid() || v.IsZero() {
		return math.MaxInt64
	}
	if size, ok := v.Interface().(schema.QueueSize); ok {
		return size.Max
	}
	if v.CanInt() {
		return v.Int()
	}
	return math.MaxInt64
}

// powerIn is amountIn for a transmit power, which may be zero and which nodes inherit from their radio.
func powerIn(s *scenarios.Scenario, key string) int64 {
	if v := valueIn(s, key); v.IsValid() {
		return v.Int()
	}
	if config := (*schema.Scenario)(s).RadioConfig(); config != nil {
		return int64(config.Power)
	}
	return 0
}
