package main

import (
	"context"
	"fmt"
	"time"
)

const probeInterval = 10 * time.Millisecond

// step is work that is done once.
type step struct {
	title string
	work  func(context.Context) error
}

// stepResult says how long a step took, and how long it held up another client.
type stepResult struct {
	duration, longestProbe time.Duration
	failedProbes           int
}

// measure calls probe again and again while the step works, and once more after it.
func (s step) measure(ctx context.Context, probe func() error) (stepResult, error) {
	var seen stepResult
	ended := make(chan error)
	go func() {
		start := time.Now()
		err := s.work(ctx)
		seen.duration = time.Since(start)
		ended <- err
	}()
	var failure error
	for working := true; working; {
		select {
		case failure = <-ended:
			working = false
		case <-time.After(probeInterval):
		}
		start := time.Now()
		if probe() != nil {
			seen.failedProbes++
		}
		seen.longestProbe = max(seen.longestProbe, time.Since(start))
	}
	if failure != nil {
		return seen, fmt.Errorf("%s: %w", s.title, failure)
	}
	return seen, nil
}

// line is what io.multiraft.bench.Finding.Step reads.
func (r stepResult) line(title string) string {
	return fmt.Sprintf("%d %d %d %s", r.duration, r.longestProbe, r.failedProbes, title)
}
