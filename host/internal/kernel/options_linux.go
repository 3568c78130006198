package kernel

import "golang.org/x/sys/unix"

// optionNames has the socket options that libraries commonly use and hosts lack, by level and number.
var optionNames = map[[2]int]string{
	{unix.SOL_SOCKET, unix.SO_BINDTODEVICE}:    "SO_BINDTODEVICE",
	{unix.SOL_SOCKET, unix.SO_ERROR}:           "SO_ERROR",
	{unix.SOL_SOCKET, unix.SO_LINGER}:          "SO_LINGER",
	{unix.SOL_SOCKET, unix.SO_MARK}:            "SO_MARK",
	{unix.SOL_SOCKET, unix.SO_RCVTIMEO}:        "SO_RCVTIMEO",
	{unix.SOL_SOCKET, unix.SO_SNDTIMEO}:        "SO_SNDTIMEO",
	{unix.IPPROTO_IP, unix.IP_PKTINFO}:         "IP_PKTINFO",
	{unix.IPPROTO_IP, unix.IP_RECVTOS}:         "IP_RECVTOS",
	{unix.IPPROTO_IP, unix.IP_TOS}:             "IP_TOS",
	{unix.IPPROTO_IP, unix.IP_TTL}:             "IP_TTL",
	{unix.IPPROTO_IPV6, unix.IPV6_RECVPKTINFO}: "IPV6_RECVPKTINFO",
	{unix.IPPROTO_IPV6, unix.IPV6_RECVTCLASS}:  "IPV6_RECVTCLASS",
	{unix.IPPROTO_IPV6, unix.IPV6_V6ONLY}:      "IPV6_V6ONLY",
	{unix.IPPROTO_TCP, unix.TCP_CONGESTION}:    "TCP_CONGESTION",
	{unix.IPPROTO_TCP, unix.TCP_INFO}:          "TCP_INFO",
	{unix.IPPROTO_UDP, unix.UDP_GRO}:           "UDP_GRO",
	{unix.IPPROTO_UDP, unix.UDP_SEGMENT}:       "UDP_SEGMENT",
}

// OptionName returns the name of a socket option, or "" if it is uncommon.
func (*Kernel) OptionName(level, number int) string { return optionNames[[2]int{level, number}] }
