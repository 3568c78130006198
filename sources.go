package meshsim

import (
	"embed"

	"meshsim/internal/hosting/overlay/sources"
)

// guest has package host/internal/guest and its imports. Only a package above all of them can embed them.
//
//go:embed host/internal/guest/*.go host/internal/machine/*.go host/internal/kernel/*.go host/internal/process/*.go
//go:embed host/internal/sockets/*.go host/internal/tcp/*.go scenarios/hosting/wire/*.go internal/protocol/congestion/*.go clock/*.go
var guest embed.FS

func init() { sources.Guest = guest }
