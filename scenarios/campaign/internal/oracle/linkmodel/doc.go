// Package linkmodel recomputes what happens to each packet on a link: whether the uplink and the link
// have room for it, when its transmission starts, whether it is lost, corrupted or duplicated, and
// when it arrives. It also recomputes how a rate change, an outage or a crash affects packets that
// are not yet sent.
//
// This is an independent reference model. It uses the seed, the message keys and the earlier
// packets, but none of netmodel's link logic, and only the random streams and ratios of sim. It
// models most links (see planChanges), and checks random outcomes only for messages whose key is
// known.
package linkmodel
