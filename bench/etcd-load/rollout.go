package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	steadyKeysPerSecond = 4_000
	steadyKeysAtOnce    = 6_400

	// Smaller than keysPerTxn, so that most groups are used during a restart.
	keysPerWriteOfManyGroups = 10
)

// rollout is the load while servers restart. The groups share the keys of a large store.
type rollout struct {
	client *client
	steady *steadyLoad
}

// keysOf returns the range of a group's keys.
func (r *rollout) keysOf(group int) (first, end int) {
	groups := len(r.client.groups)
	return group * storeKeys / groups, (group + 1) * storeKeys / groups
}

func (r *rollout) fill() error {
	if len(r.client.groups) > storeKeys/keysPerWriteOfManyGroups {
		return fmt.Errorf("%d keys are too few for %d groups", storeKeys, len(r.client.groups))
	}
	return forEach(len(r.client.groups), txnsAtOnce, func(group int) error {
		first, end := r.keysOf(group)
		return r.client.putKeys(r.client.groups[group], first, end)
	})
}

// startWrites puts keys at a fixed rate until stopWrites.
// It reads after each write: a server that loads its data can pass writes on, but reads need the data.
func (r *rollout) startWrites() {
	keys := keysPerTxn
	if len(r.client.groups) > 1 {
		keys = keysPerWriteOfManyGroups
	}
	interval := time.Second * time.Duration(keys) / steadyKeysPerSecond
	r.steady = startSteadyLoad(interval, steadyKeysAtOnce/keys, func() error {
		group := rand.N(len(r.client.groups))
		first, end := r.keysOf(group)
		first += rand.N(end - first - keys + 1)
		if err := r.client.putKeys(r.client.groups[group], first, first+keys); err != nil {
			return err
		}
		_, _, err := r.client.get(group, storeKey(first))
		return err
	})
}

// stopWrites returns the nanoseconds of the longest write with its read, and how many failed.
func (r *rollout) stopWrites() (string, error) {
	if r.steady == nil {
		return "", errNoWrites
	}
	longest, failed := r.steady.stop()
	r.steady = nil
	return fmt.Sprintf("%d %d", longest, failed), nil
}

// awaitOwnData returns once a server, counted from 1, answers from its own data.
func (r *rollout) awaitOwnData(id int) error {
	if id < 1 || id > len(r.client.each) {
		return fmt.Errorf("there is no server %d", id)
	}
	server := r.client.each[id-1]
	maintenance := clientv3.RetryMaintenanceClient(server, server.ActiveConnection())
	return r.client.forSomeGroups(func(named context.Context) error {
		return await(named, func(ctx context.Context) error {
			return readOwnData(ctx, server, maintenance)
		})
	})
}

// readOwnData fails if a server has passed the read on to another. It answers Status itself.
func readOwnData(ctx context.Context, keys clientv3.KV, maintenance etcdserverpb.MaintenanceClient) error {
	read, err := keys.Get(ctx, anyKey)
	if err != nil {
		return err
	}
	own, err := maintenance.Status(ctx, &etcdserverpb.StatusRequest{})
	if err == nil && own.Header.MemberId != read.Header.MemberId {
		return errors.New("it still forwards reads")
	}
	return err
}
