package cli

import (
	"encoding/hex"
	"strings"

	"meshsim/scenarios/rerun"
)

// packetDifference prints two packets as hex dumps, with a bar beside each row that differs.
func (p *printer) packetDifference(d *rerun.PacketDifference) {
	if d == nil {
		return
	}
	p.Line("  first different packet, with its IP header:")
	p.packet("a", d.A, d.B)
	p.packet("b", d.B, d.A)
}

func (p *printer) packet(side string, packet, other *rerun.HostPacket) {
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

func hexRows(packet *rerun.HostPacket) []string {
	if packet == nil {
		return nil
	}
	return strings.Split(strings.TrimSuffix(hex.Dump(packet.IP), "\n"), "\n")
}
