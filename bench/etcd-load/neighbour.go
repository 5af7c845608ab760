package main

import (
	"context"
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

// shareLeader lets the server that leads the first group lead the second, too. Their entries then
// use the same connections.
func shareLeader(c *client) error {
	if len(c.groups) < 2 {
		return errors.New("neighbours need two groups")
	}
	servers := c.all.Endpoints()
	wanted, err := findLeader(c.groups[0], c.all, servers)
	if err != nil {
		return err
	}
	current, err := findLeader(c.groups[1], c.all, servers)
	if err != nil || current == wanted {
		return err
	}
	ctx, cancel := context.WithTimeout(c.groups[1], attemptTimeout)
	defer cancel()
	status, err := c.all.Status(ctx, servers[wanted])
	if err == nil {
		_, err = c.each[current].MoveLeader(ctx, status.Header.MemberId)
	}
	return err
}

// run returns the puts of the busy client, with the latencies of the quiet one.
func (n *neighbours) run(outstanding, bytes int, duration time.Duration) (result, error) {
	n.busy.valueBytes = bytes
	var busy, quiet result
	err := inParallel(2, func(client int) (err error) {
		if client == 0 {
			busy, err = n.busy.run(put, outstanding, duration)
		} else {
			quiet, err = repeat(time.Now(), duration, quietPause, func() error { return n.quiet.write(put) })
		}
		return err
	})
	busy.latencies = quiet.latencies
	busy.addFailures(quiet)
	return busy, err
}

func (n *neighbours) allSlots() []*slot {
	return append(n.busy.allSlots(), n.quiet)
}
