package clock_test

import (
	"fmt"
	"log"
	"time"

	"meshsim/clock"
)

// A node with a slow clock still believes that it holds a lease after the lease has expired.
func Example() {
	const ppm clock.Drift = 1000
	slow, err := clock.NewClock(0, -100*ppm)
	if err != nil {
		log.Fatal(err)
	}

	const granted, lease = clock.Time(0), time.Hour
	expiry := granted.Add(lease)
	late := slow.Until(granted, lease) - lease
	fmt.Println("at", expiry, "the node's clock shows", slow.At(expiry))
	fmt.Println("its timer fires", late.Round(time.Millisecond), "late")
	// Output:
	// at 1h0m0s the node's clock shows 59m59.64s
	// its timer fires 360ms late
}
