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

// neighbours are a quiet client with the last group, and a busy one with all others. In etcd they
// share the store.
type neighbours struct {
	busy  *workload
	quiet *slot
}

func newNeighbours(busy, quiet store, groups int) *neighbours {
	load := newWorkload(busy, groups-1)
	load.keyPrefix = "busy-"
	return &neighbours{load, &slot{store: quiet, group: groups - 1, key: "quiet", value: make([]byte, valueBytes)}}
}

// shareLeader lets the server that leads the first group lead all. Their entries then use the same
// connections.
func shareLeader(c *client) error {
	if len(c.groups) < 2 {
		return errors.New("neighbours need two groups")
	}
	wanted, err := findLeader(c.groups[0], c.all, c.all.Endpoints())
	if err != nil {
		return err
	}
	return forEach(len(c.groups), groupsAtOnce, func(group int) error { return moveLeader(c, c.groups[group], wanted) })
}

func moveLeader(c *client, named context.Context, wanted int) error {
	servers := c.all.Endpoints()
	current, err := findLeader(named, c.all, servers)
	if err != nil || current == wanted {
		return err
	}
	ctx, cancel := context.WithTimeout(named, attemptTimeout)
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
