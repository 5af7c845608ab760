package main

import (
	"runtime"
	"time"

	"golang.org/x/sys/unix"
)

// Beyond this, whoever adds an item waits.
const maxDelayed = 4096

// delay returns a function that takes items, which are then passed on in order after the time.
func delay[T any](by time.Duration, passOn func(T)) func(T) {
	type delayed struct {
		item T
		due  time.Time
	}
	queue := make(chan delayed, maxDelayed)
	go func() {
		// Go's own timers can be a millisecond late.
		runtime.LockOSThread()
		_ = unix.Prctl(unix.PR_SET_TIMERSLACK, 1, 0, 0, 0) // else 50 µs
		for next := range queue {
			for left := time.Until(next.due); left > 0; left = time.Until(next.due) {
				sleep := unix.NsecToTimespec(left.Nanoseconds())
				_ = unix.Nanosleep(&sleep, nil) // a signal ends it early
			}
			passOn(next.item)
		}
	}()
	return func(item T) { queue <- delayed{item, time.Now().Add(by)} }
}
