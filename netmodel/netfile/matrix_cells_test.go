package netfile

import "testing"

func TestCellsAndTitlesOfMatrices(t *testing.T) {
	const cells = ",x,y\nx,0,4\ny,6,0\n"
	checkReadings(t, []reading{
		{"a word", CSV, ",x,y,z\nx,0,4,timeout\ny,6,0,\nz,,,0\n", "x>y 4000000ns, y>x 6000000ns", "nothing arrives"},
		{"a negative number", CSV, ",x,y,z\nx,0,4,-1\ny,6,0,\nz,,,0\n", "x>y 4000000ns, y>x 6000000ns", "0 or less means no link"},
		{"round within a word", CSV, "Playground\n" + cells, "x>y 4000000ns, y>x 6000000ns", "assuming milliseconds"},
		{"round trips", CSV, "Round-trip times\n" + cells, "x>y 2000000ns, y>x 3000000ns", "--assume rtt=s"},
		{"round trips in seconds", CSV, "# RTT in seconds\n" + cells, "x>y 2000000000ns, y>x 3000000000ns", "rtt_seconds"},
		{"a unit in brackets", CSV, "Latency (us)\n" + cells, "x>y 4000ns, y>x 6000ns", "latency_us"},
	})
}
