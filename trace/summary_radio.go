package trace

import "time"

// MobilitySummary describes the contacts in a field after the warm-up, regardless of faults.
type MobilitySummary struct {
	Contacts  int64          `json:"contacts"`
	ContactNS LatencySummary `json:"contact_ns"` // cut off at the warm-up and at the end
	Degree    DegreeSummary  `json:"degree"`
}

// DegreeSummary describes the number of neighbours of a node.
type DegreeSummary struct {
	Mean float64 `json:"mean"` // over nodes, and the time in which they are present
}

// RadioSummary describes the use of the shared channel after the warm-up.
type RadioSummary struct {
	Frames           int64           `json:"frames"` // without acknowledgements
	Acks             int64           `json:"acks"`
	Retries          int64           `json:"retries"`
	FramesPerMessage float64         `json:"frames_per_message"` // 0 if no message was sent
	AirNS            int64           `json:"air_ns"`
	Heard            int64           `json:"heard"`
	CollisionRatio   float64         `json:"collision_ratio"` // 0 if nothing was heard
	WaitNS           LatencySummary  `json:"wait_ns"`
	Duty             FractionSummary `json:"duty"`            // of the time that a node sends
	Busy             FractionSummary `json:"busy"`            // of the time that a node sends or hears a frame
	WorstHourDuty    float64         `json:"worst_hour_duty"` // the largest fraction of any hour that one node sends

	// HourLeft is the time until a whole hour has been measured. WorstHourDuty may rise by that much.
	HourLeft time.Duration `json:"-" expr:"-"`

	By map[string]RadioDetail `json:"by,omitempty" expr:"-"` // by node
}

// FractionSummary describes a fraction that each node has.
type FractionSummary struct {
	Mean float64 `json:"mean"`
	Max  float64 `json:"max"`
}

// RadioDetail describes the radio of one node.
type RadioDetail struct {
	TxNS   int64 `json:"tx_ns"`
	RxNS   int64 `json:"rx_ns"`  // hearing any frame while not sending
	Frames int64 `json:"frames"` // without acknowledgements
}
