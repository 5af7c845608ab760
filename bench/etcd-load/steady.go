package main

import (
	"context"
	"errors"
	"sync"
	"time"
)

var errNoWrites = errors.New("no writes were started")

// steadyLoad writes at a fixed rate in the background. It skips turns while all its writers wait.
type steadyLoad struct {
	running context.Context
	cancel  context.CancelFunc
	writers sync.WaitGroup

	mutex   sync.Mutex
	longest time.Duration
	failed  int
}

func startSteadyLoad(interval time.Duration, writers int, write func() error) *steadyLoad {
	load := &steadyLoad{}
	load.running, load.cancel = context.WithCancel(context.Background())
	turns := time.Tick(interval)
	for range writers {
		load.writers.Go(func() {
			for load.awaitTurn(turns) {
				load.measure(write)
			}
		})
	}
	return load
}

// awaitTurn returns false once the load is stopped, even if a turn is due.
func (l *steadyLoad) awaitTurn(turns <-chan time.Time) bool {
	select {
	case <-l.running.Done():
	case <-turns:
	}
	return l.running.Err() == nil
}

func (l *steadyLoad) measure(write func() error) {
	start := time.Now()
	err := write()
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.longest = max(l.longest, time.Since(start))
	if err != nil {
		l.failed++
	}
}

// stop waits for the writes that have begun, and returns the longest and how many failed.
func (l *steadyLoad) stop() (time.Duration, int) {
	l.cancel()
	l.writers.Wait()
	return l.longest, l.failed
}
