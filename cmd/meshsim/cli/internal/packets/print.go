package packets

import (
	"encoding/hex"
	"strings"

	"meshsim/cmd/meshsim/cli/internal/console"
)

// Print prints the two packets as hex dumps, with a bar beside each row that differs.
func (d *Difference) Print(p *console.Printer) {
	if d == nil {
		return
	}
	p.Line("  first different packet, with its IP header:")
	printPacket(p, "a", d.A, d.B)
	printPacket(p, "b", d.B, d.A)
}

func printPacket(p *console.Printer, side string, packet, other *Packet) {
	if packet == nil {
		p.Line("  %s (no further packet)", side)
		return
	}
	p.Line("  %s #%d at %v: %s from %s to %s, %d bytes", side, packet.Seq, packet.T, packet.Type, packet.From, packet.To, len(packet.IP))
	rows, otherRows := hexRows(packet), hexRows(other)
	for i, row := range rows {
		mark := "|"
		if i < len(otherRows) && row == otherRows[i] {
			mark = " "
		}
		p.Line("    %s %s", mark, row)
	}
}

func hexRows(packet *Packet) []string {
	if packet == nil {
		return nil
	}
	return strings.Split(strings.TrimSuffix(hex.Dump(packet.IP), "\n"), "\n")
}
