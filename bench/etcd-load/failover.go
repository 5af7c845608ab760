package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	failoverInterval = 5 * time.Millisecond
	failoverWriters  = 2_000 // enough for writes that wait ten seconds
	failoverKey      = "failover"
)

// failover is the load while a leader's server fails. It asks only the others: what becomes of a
// call to the failed one depends on the client alone.
type failover struct {
	client *client
	others *clientv3.Client
	steady *steadyLoad
}

// start puts keys of all groups at a fixed rate. It returns the server, counted from 1, that leads
// the first group and is left out.
func (f *failover) start() (int, error) {
	servers := f.client.all.Endpoints()
	leader, err := findLeader(f.client.groups[0], f.client.all, servers)
	if err != nil {
		return 0, err
	}
	f.others, err = dial(f.client.secure, slices.Delete(servers, leader, leader+1)...)
	if err != nil {
		return 0, err
	}
	f.steady = startSteadyLoad(failoverInterval, failoverWriters, func() error {
		_, err := f.others.Put(f.client.groups[rand.N(len(f.client.groups))], failoverKey, strconv.Itoa(rand.Int()))
		return err
	})
	return leader + 1, nil
}

func findLeader(named context.Context, maintenance clientv3.Maintenance, servers []string) (int, error) {
	ctx, cancel := context.WithTimeout(named, attemptTimeout)
	defer cancel()
	for i, server := range servers {
		status, err := maintenance.Status(ctx, server)
		if err != nil {
			return 0, err
		}
		if status.Leader == status.Header.MemberId {
			return i, nil
		}
	}
	return 0, errors.New("no server is the leader")
}

// awaitReads returns once one of the others has answered a linearizable read of each checked group.
func (f *failover) awaitReads() error {
	if f.steady == nil {
		return errNoWrites
	}
	return f.client.forSomeGroups(func(named context.Context) error { return awaitRead(named, f.others) })
}

// stop returns the nanoseconds of the longest write, and how many failed.
func (f *failover) stop() (string, error) {
	if f.steady == nil {
		return "", errNoWrites
	}
	longest, failed := f.steady.stop()
	f.steady = nil
	return fmt.Sprintf("%d %d", longest, failed), f.others.Close()
}
