//go:build meshsim_host

package statetest

import (
	cryptorand "crypto/rand"
	"fmt"
	"hash/maphash"
	"math/rand"
	"os"
	"runtime"
	"slices"
	"sync/atomic"
	"time"
)

// This file imitates what libraries do at package level.

var (
	started  = time.Now()
	identity = fmt.Sprint(cryptorand.Text(), rand.Int63(), rand.New(rand.NewSource(time.Now().UnixNano())).Int63(),
		maphash.String(maphash.MakeSeed(), ""), os.Getpid(), runtime.GOMAXPROCS(0))

	jobs   = make(chan func(worker int))
	queue  = make(chan func(), 2)
	alarms = make(chan alarm)
	ticks  atomic.Int64
)

type alarm struct {
	at   time.Time
	ring chan<- struct{}
}

func init() {
	for worker := range runtime.NumCPU() {
		go func() {
			for job := range jobs {
				job(worker)
			}
		}()
	}
	go func() {
		for job := range queue {
			job()
		}
	}()
	go ringAlarms()
	go func() {
		for ; ; ticks.Add(1) {
			time.Sleep(time.Second)
		}
	}()
}

// ringAlarms serves all alarms with one timer.
func ringAlarms() {
	var pending []alarm
	for timer := time.NewTimer(time.Hour); ; {
		select {
		case a := <-alarms:
			pending = append(pending, a)
			slices.SortStableFunc(pending, func(a, b alarm) int { return a.at.Compare(b.at) })
		case <-timer.C:
			if len(pending) > 0 {
				close(pending[0].ring)
				pending = pending[1:]
			}
		}
		if len(pending) > 0 {
			timer.Reset(time.Until(pending[0].at))
		}
	}
}

func sleepByAlarm(d time.Duration) {
	ring := make(chan struct{})
	alarms <- alarm{time.Now().Add(d), ring}
	<-ring
}

func inPool(job func()) (worker int) {
	done := make(chan int)
	jobs <- func(worker int) {
		job()
		done <- worker
	}
	return <-done
}
