package forwarding

// Survey counts the ordered pairs of nodes by whether their route is as it should be.
type Survey struct {
	Right, Wrong, Unknown int
	CutOff                int // the pairs of running honest nodes that a survey of convergence excuses, because no path connects them

	Pair [2]string // the ends of the first wrong route, or else of the first unknown one
	Why  string    // where that route breaks, and why
}
