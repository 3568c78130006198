package host

import (
	"errors"
	"fmt"
	"maps"
	"runtime"
	"slices"

	"meshsim/host/internal/process"
	"meshsim/host/internal/sockets"
	"meshsim/mesh"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/hostrun"
	"meshsim/scenarios/hosting/wire"
	"meshsim/scenarios/world"
)

// Programs maps names to host programs. Assign it to Options.Hosts of package scenarios, and
// select a program with the key go under [node_defaults] or [[node]].
//
// A program is called when its node starts, and again after each crash. An error fails the run.
// If the program returns nil, the goroutines that it started keep running.
//
// The methods implement [assemble.Hosts]; only the simulator calls them.
type Programs map[string]func(*Host) error

var errNoOverlay = errors.New("host programs need the runtime overlay, and this binary was built without it; use `meshsim go run . …` or `meshsim go test` in place of the go command")

// Names returns the names of the programs, sorted.
func (p Programs) Names() []string { return slices.Sorted(maps.Keys(p)) }

// Runtime returns the versions of Go and of the overlay, or an error without the overlay.
func (Programs) Runtime() (string, error) {
	if !process.Available {
		return "", errNoOverlay
	}
	return fmt.Sprintf("%s, overlay %s", runtime.Version(), overlayVersion), nil
}

// NewHost returns the protocol that runs a program on one node.
func (p Programs) NewHost(program string, env world.NodeEnv, run assemble.HostRun) assemble.Host {
	hostrun.Started.Store(true)
	return hostrun.New(newNode(program, p[program], env, run), env, run)
}

// NewCapture returns a function that converts the envelopes of a run to IP packets. It must get them in the
// order in which they are sent, and returns nil for those that hosts did not send.
func (Programs) NewCapture() func(*mesh.Envelope) []byte {
	var capture sockets.Capture
	return func(e *mesh.Envelope) []byte {
		packet, ok := mesh.BytesOf(e.Payload)
		if !ok || !slices.Contains(hostrun.PacketTypes, e.Type) {
			return nil
		}
		var ttl uint8
		if p, ok := e.Payload.(*mesh.Bytes); ok {
			ttl = p.TTL
		}
		return capture.IP(wire.NodeID(e.Origin), wire.NodeID(e.Destination), e.Type, packet, ttl)
	}
}
