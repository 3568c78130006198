package sockets

import (
	"math"
	"syscall"
	"time"

	"meshsim/host/internal/tcp"
)

// option identifies a socket option or a control message. Its halves are Linux's level and number, on every platform.
type option uint64

func newOption(level, number int) option { return option(level)<<32 | option(uint32(number)) }

func (o option) level() option { return o &^ math.MaxUint32 }

const (
	levelIP     option = 0 << 32
	levelSocket option = 1 << 32
	levelTCP    option = protocolTCP << 32
	levelUDP    option = protocolUDP << 32
	levelIPv6   option = 41 << 32

	soReuseAddr = levelSocket | 2
	soBroadcast = levelSocket | 6
	soSndBuf    = levelSocket | 7
	soRcvBuf    = levelSocket | 8
	soKeepAlive = levelSocket | 9
	soReusePort = levelSocket | 15

	ipTOS           = levelIP | 1
	ipTTL           = levelIP | 2
	ipPacketInfo    = levelIP | 8
	ipMTUDiscover   = levelIP | 10
	ipRecvTTL       = levelIP | 12
	ipRecvTOS       = levelIP | 13
	ipMinTTL        = levelIP | 21
	ipMulticastIf   = levelIP | 32
	ipMulticastTTL  = levelIP | 33
	ipMulticastLoop = levelIP | 34

	ipv6UnicastHops    = levelIPv6 | 16
	ipv6MulticastIf    = levelIPv6 | 17
	ipv6MulticastHops  = levelIPv6 | 18
	ipv6MulticastLoop  = levelIPv6 | 19
	ipv6MTUDiscover    = levelIPv6 | 23
	ipv6V6Only         = levelIPv6 | 26
	ipv6RecvPacketInfo = levelIPv6 | 49
	ipv6PacketInfo     = levelIPv6 | 50
	ipv6RecvHopLimit   = levelIPv6 | 51
	ipv6HopLimit       = levelIPv6 | 52
	ipv6RecvPathMTU    = levelIPv6 | 60
	ipv6RecvClass      = levelIPv6 | 66
	ipv6Class          = levelIPv6 | 67
	ipv6MinHopCount    = levelIPv6 | 73

	tcpNoDelay      = levelTCP | 1
	tcpKeepIdle     = levelTCP | 4
	tcpKeepInterval = levelTCP | 5
	tcpKeepCount    = levelTCP | 6
	tcpUserTimeout  = levelTCP | 18

	udpSegment = levelUDP | 103
	udpGRO     = levelUDP | 104
)

const (
	defaultBuffer = 212992  // of UDP, as on Linux
	maxBuffer     = 8 << 20 // as on a machine that was tuned for QUIC
)

// intOptions are the simulated options whose values are integers.
var intOptions = map[option]struct {
	initial  int
	parse    func(int) (int, error) // returns the value to store
	resets   bool                   // -1 restores the initial value
	onStream error                  // the result of setting it on a TCP socket
}{
	soReuseAddr: {parse: boolean},
	soBroadcast: {parse: boolean},
	soSndBuf:    {initial: defaultBuffer, parse: bufferSize(4608)},
	soRcvBuf:    {initial: defaultBuffer, parse: bufferSize(2304)},
	soKeepAlive: {parse: boolean},
	soReusePort: {parse: boolean},

	ipTOS:           {parse: lowByte},
	ipTTL:           {initial: timeToLive, parse: between(1, 255), resets: true},
	ipPacketInfo:    {parse: boolean},
	ipMTUDiscover:   {initial: 1, parse: between(0, 5)},
	ipRecvTTL:       {parse: boolean},
	ipRecvTOS:       {parse: boolean},
	ipMinTTL:        {parse: between(0, 255)},
	ipMulticastIf:   {parse: interfaceIndex(syscall.EADDRNOTAVAIL), onStream: syscall.EINVAL},
	ipMulticastTTL:  {initial: 1, parse: between(0, 255), resets: true, onStream: syscall.EINVAL},
	ipMulticastLoop: {initial: 1, parse: boolean},

	ipv6UnicastHops:    {initial: timeToLive, parse: between(0, 255), resets: true},
	ipv6MulticastIf:    {parse: interfaceIndex(syscall.ENODEV), onStream: syscall.ENOPROTOOPT},
	ipv6MulticastHops:  {initial: 1, parse: between(0, 255), resets: true, onStream: syscall.ENOPROTOOPT},
	ipv6MulticastLoop:  {initial: 1, parse: between(0, 1)},
	ipv6MTUDiscover:    {initial: 1, parse: between(0, 5)},
	ipv6V6Only:         {parse: boolean},
	ipv6RecvPacketInfo: {parse: boolean},
	ipv6RecvHopLimit:   {parse: boolean},
	ipv6RecvPathMTU:    {parse: boolean},
	ipv6RecvClass:      {parse: boolean},
	ipv6Class:          {parse: between(0, 255), resets: true},
	ipv6MinHopCount:    {parse: between(0, 255)},

	tcpNoDelay:      {parse: boolean},
	tcpKeepIdle:     {initial: 7200, parse: between(1, 32767)},
	tcpKeepInterval: {initial: 75, parse: between(1, 32767)},
	tcpKeepCount:    {initial: 9, parse: between(1, 127)},
	tcpUserTimeout:  {parse: between(0, math.MaxInt32)},

	udpGRO: {parse: boolean},
}

func boolInt(b bool) int {
	if b {
		return 1
	}
	return 0
}

func boolean(v int) (int, error) { return boolInt(v != 0), nil }
func lowByte(v int) (int, error) { return v & 0xff, nil }

func between(low, high int) func(int) (int, error) {
	return func(v int) (int, error) {
		if v < low || v > high {
			return 0, syscall.EINVAL
		}
		return v, nil
	}
}

// bufferSize doubles a size, as Linux does for its own overhead.
func bufferSize(least int) func(int) (int, error) {
	return func(v int) (int, error) { return max(2*int(min(uint32(v), maxBuffer)), least), nil }
}

func interfaceIndex(unknown error) func(int) (int, error) {
	return func(v int) (int, error) {
		if !validInterface(v) {
			return 0, unknown
		}
		return v, nil
	}
}

// hasIntOption reports whether o is one of intOptions, and simulated in this run.
func (d *descriptor) hasIntOption(o option) bool {
	if o == ipMinTTL || o == ipv6MinHopCount {
		return d.stack.config.EnforceTTL
	}
	return intOptions[o].parse != nil
}

func (d *descriptor) option(o option) int {
	if v, ok := d.options[o]; ok {
		return v
	}
	return intOptions[o].initial
}

func (d *descriptor) enabled(o option) bool { return d.options[o] != 0 }

// optionFor returns the value of the option that applies to an IP version.
func (d *descriptor) optionFor(ipv6 bool, for4, for6 option) int {
	if ipv6 {
		return d.option(for6)
	}
	return d.option(for4)
}

// SetOption sets an option whose value is an integer.
func (d *descriptor) SetOption(level, number, value int) error {
	d.stack.mu.Lock()
	defer d.stack.mu.Unlock()
	return d.setOption(newOption(level, number), value)
}

func (d *descriptor) setOption(o option, value int) error {
	rule := intOptions[o]
	switch {
	case !d.hasIntOption(o):
		d.ignored(o.String())
		return nil
	case rule.onStream != nil && !d.datagrams:
		return rule.onStream
	case o == ipv6V6Only && d.bound() && !d.disconnected():
		return syscall.EINVAL
	case o == tcpNoDelay && value == 0:
		d.ignored("a request for Nagle's algorithm")
	case rule.resets && value == -1:
		value = rule.initial
	}
	value, err := rule.parse(value)
	if err != nil {
		return err
	}
	if !d.datagrams && (o == ipTOS || o == ipv6Class) {
		value &^= 3 // TCP controls the ECN bits
	}
	d.options[o] = value
	d.configureStream()
	return nil
}

// configureStream passes the options on to the TCP connection, if there is one.
func (d *descriptor) configureStream() {
	c, ok := d.socket.(*stream)
	if !ok {
		return
	}
	c.ttl = d.streamTTL(c.remote)
	if size := d.option(soRcvBuf); size != 0 {
		c.conn.SetReceiveBuffer(size / 2) // Linux uses about half for data
	}
	if size := d.option(soSndBuf); size != 0 {
		c.conn.SetSendBuffer(size)
		c.changed.Broadcast()
	}
	c.conn.SetUserTimeout(time.Duration(d.option(tcpUserTimeout)) * time.Millisecond)
	var keepAlive tcp.KeepAlive
	if d.enabled(soKeepAlive) {
		keepAlive.Idle = time.Duration(d.option(tcpKeepIdle)) * time.Second
		keepAlive.Interval = time.Duration(d.option(tcpKeepInterval)) * time.Second
		keepAlive.Count = d.option(tcpKeepCount)
	}
	if keepAlive != c.keepAlive { // other options must not restart the timer
		c.keepAlive = keepAlive
		c.conn.SetKeepAlive(d.stack.now(), keepAlive)
	}
	c.update()
}
