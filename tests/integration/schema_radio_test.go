package integration

import (
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/netmodel/radio"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
)

func withRadio(t *testing.T, keys string) *schema.Scenario {
	return scenariotest.MustParse(t, scenariotest.Line("2")+"[radio]\n"+keys+"\n")
}

func radioConfig(s *schema.Scenario) radio.Config { return *s.RadioConfig() }

func TestRadioDefaults(t *testing.T) {
	const slot = 28_080 * time.Microsecond
	longFast := radio.Config{
		LoRa: radio.LoRa{SF: 11, Bandwidth: 250_000, CodingRate: 5, Preamble: 16}, Frame: 255, Header: 16,
		Power: 20_000, Noise: -114_021, Sensitivity: -131_521, PathLoss: radio.PathLoss{Exponent: 3}, Collisions: true, Capture: 6000,
		Slot: slot, Turnaround: slot, Window: [2]int{8, 8}, Ack: 16, Queue: 16, DutyCycle: sim.One, RetryWindow: 4,
	}
	assert.Equal(t, longFast, radioConfig(withRadio(t, `preset = "long_fast"`)))
	assert.Equal(t, longFast, radioConfig(withRadio(t, `lora = {}`)))
	generic := radioConfig(withRadio(t, `bitrate = "250kbit/s"`))
	assert.Equal(t, radioConfig(withRadio(t, "preset = \"ieee802154\"\nsensing = \"0s\"\nspacing = \"0s\"")), generic)
	assert.Equal(t, radioConfig(withRadio(t, `preset = "tiny_fast"`)), radioConfig(withRadio(t, `lora = { sf = 7, bandwidth = "15.6kHz" }`)))
	assert.Equal(t, radioConfig(withRadio(t, `preset = "short_fast"`)), radioConfig(withRadio(t, "preset = \"long_fast\"\nlora = { sf = 7 }")))

	derived := longFast
	derived.Noise, derived.Sensitivity, derived.Slot, derived.Turnaround, derived.Header, derived.Ack = -100_001, -117_501, time.Second, time.Second, 4, 4
	assert.Equal(t, derived, radioConfig(withRadio(t, "preset = \"long_fast\"\nnoise = \"−100.0006dBm\"\nslot = \"1s\"\nheader = 4")))
}

// A key whose value is zero, or the default of one preset, must survive being written and read.
func TestRadioKeysSurviveAnotherPreset(t *testing.T) {
	s := withRadio(t, "preset = \"long_fast\"\nretries = 0\nlock = false\nsenses = \"unlimited\"\nheader = 0\npower = \"+20dBm\"")
	for _, name := range schema.Schemas[reflect.TypeFor[schema.Radio]()].ByKey["preset"].Enum {
		changed, err := load.Bytes(s.TOML(), "x.toml", scenarios.WithSet("radio.preset="+name))
		require.NoError(t, err)
		want, known := radio.Preset(name)
		require.True(t, known, name)
		want.Retries, want.Lock, want.Senses, want.Header, want.Power = 0, false, 0, 0, 20*radio.DB
		if want.LoRa.SF != 0 {
			want.Ack = 0
		}
		assert.Equal(t, want, radioConfig(changed), name)
	}
}

func TestManagedDefaults(t *testing.T) {
	want := schema.Managed{SNR: schema.DecibelRange{Min: -20 * schema.DB, Max: 10 * schema.DB}, Window: schema.Window{Min: 8, Max: 256}, Offset: 16, Repeats: 2}
	assert.Equal(t, want, new(schema.Routing).ManagedSettings())
	s, err := load.Bytes(withRadio(t, "preset = \"long_fast\"\n[routing]\nstrategy = \"managed_flood\"\n[routing.managed]\nrepeats = 0").TOML(), "x.toml")
	require.NoError(t, err)
	want.Repeats = 0
	assert.Equal(t, want, s.Routing.ManagedSettings())
}
