package probe

import (
	"net"
	"os"
	"sync"
	"time"
)

// Host is the probe for a host, which uses UDP and a disk.
func Host(neighbours []string, report func(string, float64)) error {
	now := func() time.Duration { return time.Now().Round(0).Sub(time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)) }
	socket, err := net.ListenPacket("udp4", ":7")
	if err != nil {
		return err
	}
	var mu sync.Mutex
	o := &Observer{Report: report}
	o.Start(now())
	go func() {
		for buf := make([]byte, 64); ; {
			n, from, err := socket.ReadFrom(buf)
			if err != nil {
				return
			}
			mu.Lock()
			o.Receive(now(), from.String(), buf[:n])
			mu.Unlock()
		}
	}()
	for range time.Tick(Period) {
		mu.Lock()
		message := o.Tick(now())
		mu.Unlock()
		for _, name := range neighbours {
			if to, err := net.ResolveUDPAddr("udp4", name+":7"); err == nil {
				socket.WriteTo(message, to)
			}
		}
		o.note("disk", os.WriteFile("/data/latest", message, 0o600) != nil)
	}
	return nil
}
