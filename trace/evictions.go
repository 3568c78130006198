package trace

// The lists that an Evicted event can name.
const (
	EvictedIntroductions = "introductions"
	EvictedRelays        = "relays"
	EvictedRequests      = "requests"
	EvictedPolls         = "polls"
	EvictedClaims        = "claims"
)

// Evictions counts the unfinished work that nodes dropped because a list was full.
type Evictions struct {
	Introductions int64 `json:"introductions"` // that waited until their sender is trusted
	Relays        int64 `json:"relays"`        // introductions kept for peers that become trusted later
	Requests      int64 `json:"requests"`      // unanswered proposals, introductions and warnings
	Polls         int64 `json:"polls"`         // statements that waited for verification
	Claims        int64 `json:"claims"`        // unanswered claims, at their sender
}

func (v *Evictions) Count(list string) {
	switch list {
	case EvictedIntroductions:
		v.Introductions++
	case EvictedRelays:
		v.Relays++
	case EvictedRequests:
		v.Requests++
	case EvictedPolls:
		v.Polls++
	case EvictedClaims:
		v.Claims++
	}
}
