package radio

import (
	"encoding/csv"
	"math"
	"os"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// referenceRows returns the rows of a table of reference data, by column name.
func referenceRows(t *testing.T, name string) (rows []map[string]string) {
	f, err := os.Open("../../tests/testdata/given/" + name)
	require.NoError(t, err)
	defer f.Close()
	table, err := csv.NewReader(f).ReadAll()
	require.NoError(t, err)
	for _, cells := range table[1:] {
		row := map[string]string{}
		for i, cell := range cells {
			row[table[0][i]] = cell
		}
		rows = append(rows, row)
	}
	require.NotEmpty(t, rows)
	return rows
}

func cellValue(t *testing.T, row map[string]string, column string) float64 {
	v, err := strconv.ParseFloat(row[column], 64)
	require.NoError(t, err)
	return v
}

func TestLoRaAirTimeIsExact(t *testing.T) {
	presets := map[string]bool{}
	for _, row := range referenceRows(t, "airtime/lora.csv") {
		cell := func(column string) int64 { return int64(cellValue(t, row, column)) }
		c := LoRa{cell("sf"), cell("bandwidth_hz"), cell("coding_rate"), cell("preamble")}.Config()
		assert.Equal(t, time.Duration(cell("air_ns")), c.FrameTime(cell("frame_bytes")), row)
		if name := row["preset"]; name != "" {
			preset, _ := Preset(name)
			assert.Equal(t, c, preset, name)
			presets[name] = true
		}
	}
	assert.Len(t, presets, 9, "the presets of the reference data; radioKeyNoops in package scenarios has the air times of all")
}

func TestAirTimeOfTrains(t *testing.T) {
	c, _ := Preset("ieee802154")
	const preamble, perByte = 192 * time.Microsecond, 32 * time.Microsecond
	for bytes, frames := range map[int64]time.Duration{0: 1, 116: 1, 117: 2, 232: 2, 233: 3} {
		assert.Equal(t, frames*(preamble+11*perByte)+time.Duration(bytes)*perByte, c.AirTime(bytes), bytes)
	}
	c.Bitrate = 3
	assert.Equal(t, preamble+2_666_666_667, c.FrameTime(1), "rounded up")
	assert.Equal(t, maxAirTime, c.AirTime(math.MaxInt64))
}
