package sockets

import "fmt"

// optionNames has the options that libraries commonly use and hosts lack.
var optionNames = map[option]string{
	levelSocket | 12: "SO_PRIORITY",
	levelSocket | 13: "SO_LINGER",
	levelSocket | 20: "SO_RCVTIMEO",
	levelSocket | 21: "SO_SNDTIMEO",
	levelSocket | 25: "SO_BINDTODEVICE",
	levelSocket | 29: "SO_TIMESTAMP",
	levelSocket | 35: "SO_TIMESTAMPNS",
	levelSocket | 36: "SO_MARK",
	levelSocket | 37: "SO_TIMESTAMPING",
	levelIP | 11:     "IP_RECVERR",
	levelIP | 15:     "IP_FREEBIND",
	levelIP | 19:     "IP_TRANSPARENT",
	levelIP | 49:     "IP_MULTICAST_ALL",
	levelIPv6 | 25:   "IPV6_RECVERR",
	levelIPv6 | 62:   "IPV6_DONTFRAG",
	levelTCP | 11:    "TCP_INFO",
	levelTCP | 12:    "TCP_QUICKACK",
	levelTCP | 13:    "TCP_CONGESTION",
	levelTCP | 23:    "TCP_FASTOPEN",
	udpSegment:       "UDP_SEGMENT",
}

func (o option) String() string {
	if name, ok := optionNames[o]; ok {
		return name
	}
	return fmt.Sprintf("socket option %d of level %d", int32(o), int32(o>>32))
}
