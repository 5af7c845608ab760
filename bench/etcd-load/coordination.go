package main

import (
	"context"
	"fmt"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	fanOutWatches = 100
	// drainTimeout bounds the last operations of a round.
	drainTimeout = 30 * time.Second
)

// coordination is one round of work with watches, leases or a lock, in the first group. Each watch
// has a stream of its own, as if it came from another program.
type coordination struct {
	client *client
	// ctx ends with the round, and so do its watches.
	ctx context.Context
	// leases has a place for each client. They outlast the round.
	leases []clientv3.LeaseID
	ttl    time.Duration
	lock   lockHistory
}

// preparation returns the operation that one client repeats.
type preparation func(round *coordination, client int) (func() error, error)

var preparations = map[request]preparation{
	"EVENT":   func(c *coordination, number int) (func() error, error) { return c.putAndAwait(number, 1) },
	"FAN_OUT": func(c *coordination, number int) (func() error, error) { return c.putAndAwait(number, fanOutWatches) },
	"WATCH":   (*coordination).openAndCancel,
	"RENEW":   (*coordination).renew,
	"LOCK":    (*coordination).lockAndUnlock,
}

func coordinate(client *client, prepare preparation, clients int, duration time.Duration) (result, error) {
	ttl := duration + drainTimeout
	ctx, cancel := context.WithTimeout(client.groups[0], ttl)
	defer cancel()
	round := &coordination{client: client, ctx: ctx, ttl: ttl, leases: make([]clientv3.LeaseID, clients)}
	operations := make([]func() error, clients)
	err := inParallel(clients, func(number int) (err error) {
		operations[number], err = prepare(round, number)
		return err
	})
	if err != nil {
		return result{}, err
	}
	seen, err := runRound(clients, duration, func(number int) error { return operations[number]() })
	if err != nil {
		return seen, err
	}
	return seen, inParallel(clients, func(number int) error {
		if round.leases[number] == clientv3.NoLease {
			return nil
		}
		_, err := client.all.Revoke(ctx, round.leases[number])
		return err
	})
}

func (c *coordination) grantLease(number int) error {
	lease, err := c.client.all.Grant(c.ctx, int64(c.ttl.Seconds()))
	if err == nil {
		c.leases[number] = lease.ID
	}
	return err
}

func watchedKey(client int) string {
	return fmt.Sprintf("watched-%06d", client)
}

func (c *coordination) putAndAwait(number, watchCount int) (func() error, error) {
	key, value := watchedKey(number), string(make([]byte, valueBytes))
	watches := make([]clientv3.WatchChan, watchCount)
	err := inParallel(watchCount, func(i int) (err error) {
		watches[i], err = c.client.openWatch(ownStream(c.ctx, number*watchCount+i), key)
		return err
	})
	return func() error {
		put, err := c.client.all.Put(c.ctx, key, value)
		for i := 0; err == nil && i < watchCount; i++ {
			err = awaitRevision(watches[i], put.Header.Revision)
		}
		return err
	}, err
}

// awaitRevision skips earlier events, which may be those of puts that failed.
func awaitRevision(watch clientv3.WatchChan, revision int64) error {
	err := awaitEvent(watch, func(event *clientv3.Event) bool { return event.Kv.ModRevision == revision })
	if err != nil {
		return fmt.Errorf("%w: no event for revision %d: %w", errWrong, revision, err)
	}
	return nil
}

func (c *coordination) openAndCancel(number int) (func() error, error) {
	stream := number
	return func() error {
		stream += len(c.leases) // the client would reuse the last one while it is closing
		open, cancel := context.WithCancel(ownStream(c.ctx, stream))
		defer cancel()
		_, err := c.client.openWatch(open, watchedKey(number))
		return err
	}, nil
}

func (c *coordination) renew(number int) (func() error, error) {
	return func() error {
		_, err := c.client.all.KeepAliveOnce(c.ctx, c.leases[number])
		return err
	}, c.grantLease(number)
}

// lockAndUnlock competes with all other clients for one lock.
func (c *coordination) lockAndUnlock(number int) (func() error, error) {
	if err := c.grantLease(number); err != nil {
		return nil, err
	}
	ctx := ownStream(c.ctx, number)
	session, err := concurrency.NewSession(c.client.all, concurrency.WithLease(c.leases[number]), concurrency.WithContext(ctx))
	if err != nil {
		return nil, err
	}
	mutex := concurrency.NewMutex(session, "lock")
	return func() error {
		if err := mutex.Lock(ctx); err != nil {
			return err
		}
		// as mutex.Unlock, which does not return the revision
		unlock, err := c.client.all.Delete(ctx, mutex.Key())
		if err != nil || unlock.Deleted == 0 {
			return err
		}
		return c.lock.add(mutex.Header().Revision, unlock.Header.Revision)
	}, nil
}

// lockHistory knows the revisions at which a lock was held.
type lockHistory struct{ held sync.Map }

// add fails if another client had the lock at one of these revisions.
func (h *lockHistory) add(locked, unlocked int64) error {
	for revision := locked; revision < unlocked; revision++ {
		if _, twice := h.held.LoadOrStore(revision, nil); twice {
			return fmt.Errorf("%w: two clients had the lock at revision %d", errWrong, revision)
		}
	}
	return nil
}
