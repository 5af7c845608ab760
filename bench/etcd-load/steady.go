package main

import (
	"sync"
	"time"
)

// steadyLoad writes at a fixed rate in the background. It skips turns while all its writers wait.
type steadyLoad struct {
	stopping chan struct{}
	writers  sync.WaitGroup

	mutex   sync.Mutex
	longest time.Duration
	failed  int
}

func startSteadyLoad(interval time.Duration, writers int, write func() error) *steadyLoad {
	load := &steadyLoad{stopping: make(chan struct{})}
	turns := time.Tick(interval)
	for range writers {
		load.writers.Go(func() {
			for {
				select {
				case <-load.stopping:
					return
				case <-turns:
					load.measure(write)
				}
			}
		})
	}
	return load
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
	close(l.stopping)
	l.writers.Wait()
	return l.longest, l.failed
}
