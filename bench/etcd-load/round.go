package main

import (
	"errors"
	"fmt"
	"slices"
	"time"
)

const retryPause = 20 * time.Millisecond

// errWrong marks a result that breaks a guarantee. It fails the round; other errors are counted.
var errWrong = errors.New("wrong result")

// result is what one client, or all of them, saw in a round.
type result struct {
	answers     int
	latencies   []time.Duration
	failures    int
	lastFailure error
	// duration lasts until the last answer, not until the last timeout.
	duration time.Duration
}

// runRound is a closed loop: each client repeats its operation until the time is over.
func runRound(clients int, duration time.Duration, operation func(client int) error) (result, error) {
	each := make([]result, clients)
	start := time.Now()
	err := inParallel(clients, func(number int) (err error) {
		each[number], err = repeat(start, duration, 0, func() error { return operation(number) })
		return err
	})
	all := result{duration: duration}
	for _, one := range each {
		all.answers += one.answers
		all.latencies = append(all.latencies, one.latencies...)
		all.duration = max(all.duration, one.duration)
		all.addFailures(one)
	}
	return all, err
}

func (r *result) addFailures(other result) {
	if other.failures > 0 {
		r.failures += other.failures
		r.lastFailure = other.lastFailure
	}
}

// repeat pauses after each answer.
func repeat(start time.Time, duration, pause time.Duration, operation func() error) (result, error) {
	var seen result
	for began := time.Now(); began.Sub(start) < duration; began = time.Now() {
		switch failure := operation(); {
		case failure == nil:
			now := time.Now()
			seen.latencies = append(seen.latencies, now.Sub(began))
			seen.duration = now.Sub(start)
			seen.answers++
			time.Sleep(pause)
		case errors.Is(failure, errWrong):
			return seen, failure
		default:
			seen.failures++
			seen.lastFailure = failure
			time.Sleep(retryPause)
		}
	}
	return seen, nil
}

// line is what io.multiraft.bench.load.RoundResult reads.
func (r result) line() string {
	sorted := slices.Sorted(slices.Values(r.latencies))
	line := fmt.Sprintf("%d %d %d", r.answers, r.failures, r.duration)
	for _, fraction := range []float64{0.5, 0.95, 0.99, 0.999} {
		var latency time.Duration
		if len(sorted) > 0 {
			latency = sorted[int(fraction*float64(len(sorted)))]
		}
		line += fmt.Sprintf(" %d", latency)
	}
	return line
}
