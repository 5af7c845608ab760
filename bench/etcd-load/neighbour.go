package main

import (
	"errors"
	"time"
)

const (
	neighbour request = "NEIGHBOUR"

	// quietPause is the least time between two puts of the quiet client.
	quietPause = 5 * time.Millisecond
)

// neighbours are a busy and a quiet client, with a group each. In etcd they share the store.
type neighbours struct {
	busy  *workload
	quiet *slot
}

func newNeighbours(busy, quiet store) *neighbours {
	load := newWorkload(busy, 1)
	load.keyPrefix = "busy-"
	return &neighbours{load, &slot{store: quiet, group: 1, key: "quiet", value: make([]byte, valueBytes)}}
}

// run returns the puts of the busy client, with the latencies of the quiet one.
func (n *neighbours) run(outstanding, bytes int, duration time.Duration) (result, error) {
	n.busy.valueBytes = bytes
	var busy result
	var err error
	var quiet result
	done := make(chan struct{})
	go func() {
		defer close(done)
		busy, err = n.busy.run(put, outstanding, duration)
	}()
	quiet, wrong := repeat(time.Now(), duration, quietPause, func() error { return n.quiet.write(put) })
	<-done
	busy.latencies = quiet.latencies
	busy.addFailures(quiet)
	return busy, errors.Join(err, wrong)
}

func (n *neighbours) allSlots() []*slot {
	return append(n.busy.allSlots(), n.quiet)
}
