package kernel

import "time"

// Operation is a kind of call that changes a disk. The values are those of a crash's key before.
type Operation string

// The operations.
const (
	Write    Operation = "write"
	Sync     Operation = "sync"
	Rename   Operation = "rename"
	Truncate Operation = "truncate"
	Create   Operation = "create"
	Remove   Operation = "remove"
)

// Effect is a way in which a disk fails. The values are those of a disk fault's key effect.
type Effect string

// The effects.
const (
	ReadError  Effect = "read_error"
	WriteError Effect = "write_error"
	SyncError  Effect = "sync_error"
	Full       Effect = "full"
	ShortWrite Effect = "short_write"
	SlowSync   Effect = "slow_sync"
)

// Faults decides which file operations go wrong. It calls file only for those, to get the file's path.
type Faults interface {
	// CrashesBefore reports whether the host crashes at this instant, so that the operation must not happen.
	CrashesBefore(op Operation, file func() string) bool
	// Suffers reports whether an operation that is open to an effect suffers it. Only SlowSync has a delay.
	Suffers(effect Effect, file func() string) (delay time.Duration, suffers bool)
}
