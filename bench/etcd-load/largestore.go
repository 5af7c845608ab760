package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	storePrefix     = "store/"
	probeKey        = "probe"
	storeKeys       = 500_000
	leasedKeys      = 20_000
	watchedKeys     = 5_000
	putsPerWatch    = 20
	readersAtOnce   = 12
	keysPerTxn      = 100
	keysPerPage     = 500
	pages           = 40
	queuedKeys      = 100
	resumedWatches  = 500
	txnsAtOnce      = 8
	requestsAtOnce  = 64
	leaseTTLSeconds = 3600
	shortTTLSeconds = 2

	expiryPollInterval = 500 * time.Millisecond
)

// largeStore takes the first group from no keys to many and back. Each step needs those before it,
// and checks its responses.
type largeStore struct {
	client *client

	// filled is the revision at which all keys were there.
	filled    int64
	leases    []clientv3.LeaseID
	stepsDone int
}

// nextStep returns the line of its result, or nothing if all steps are done.
func (s *largeStore) nextStep() (string, error) {
	left := s.steps()[s.stepsDone:]
	if len(left) == 0 {
		return "", nil
	}
	s.stepsDone++
	ctx, endWatches := context.WithCancel(s.client.groups[0])
	defer endWatches()
	events, err := s.client.openWatch(ctx, probeKey)
	if err != nil {
		return "", err
	}
	seen, err := left[0].measure(ctx, func() error { return s.probe(ctx, events) })
	return seen.line(left[0].title), err
}

// probe puts a key and waits for its event.
func (s *largeStore) probe(ctx context.Context, events clientv3.WatchChan) error {
	response, err := s.client.all.Put(ctx, probeKey, "")
	if err != nil {
		return err
	}
	return awaitRevision(events, response.Header.Revision)
}

func awaitEvent(events clientv3.WatchChan, isLast func(*clientv3.Event) bool) error {
	for response := range events {
		if slices.ContainsFunc(response.Events, isLast) {
			return nil
		}
	}
	return errors.New("a watch has ended")
}

// awaitEvents receives so many events.
func awaitEvents(events clientv3.WatchChan, count int) error {
	return awaitEvent(events, func(*clientv3.Event) bool { count--; return count == 0 })
}

func (s *largeStore) steps() []step {
	compact := func(context.Context) error { return s.client.compact() }
	return []step{
		{"put 500,000 keys, 100 in a transaction", s.fill},
		{"put nine tenths again", func(ctx context.Context) error { return s.client.putKeys(ctx, storeKeys/10, storeKeys) }},
		{"resume 500 watches of the other tenth", s.resumeWatches},
		{"compact", compact},
		{"list 40 pages of 500 keys", s.listPages},
		{"12 clients get the key that changed last", func(ctx context.Context) error {
			return inParallel(readersAtOnce, func(int) error { return s.expectOnly(ctx, clientv3.WithLastRev(), storeKey(0)) })
		}},
		{"save a snapshot", s.saveSnapshot},
		{"watch 5,000 keys, and put each 20 times", s.putWatched},
		{"grant leases for 20,000 keys", s.grantLeases},
		{"renew these leases", s.renewLeases},
		{"grant 20,000 leases of 2 s, until they have expired", s.expireLeases},
		{"watch 5,000 keys, and delete all keys, a tenth at a time", s.deleteAll},
		{"pass 100 keys through a queue behind the deleted ones", s.useQueue},
		{"compact again", compact},
	}
}

func storeKey(number int) string {
	return fmt.Sprintf("%s%09d", storePrefix, number)
}

func (s *largeStore) fill(ctx context.Context) error {
	if err := s.client.putKeys(ctx, 0, storeKeys); err != nil {
		return err
	}
	response, err := s.client.all.Get(ctx, storePrefix, clientv3.WithPrefix(), clientv3.WithCountOnly())
	if err != nil {
		return err
	}
	s.filled = response.Header.Revision
	return expect("keys", response.Count, storeKeys)
}

// putKeys writes the keys of a range. Those of a transaction are far apart.
func (c *client) putKeys(ctx context.Context, first, end int) error {
	value := strings.Repeat("v", valueBytes)
	txns := (end - first + keysPerTxn - 1) / keysPerTxn
	return forEach(txns, txnsAtOnce, func(txn int) error {
		var puts []clientv3.Op
		for number := first + txn; number < end; number += txns {
			puts = append(puts, clientv3.OpPut(storeKey(number), value))
		}
		_, err := c.all.Txn(ctx).Then(puts...).Commit()
		return err
	})
}

// resumeWatches ends when each watch has skipped the changes of all other keys.
func (s *largeStore) resumeWatches(ctx context.Context) error {
	last, err := s.client.all.Put(ctx, storeKey(0), "last")
	if err != nil {
		return err
	}
	return inParallel(resumedWatches, func(number int) error {
		first := <-s.client.all.Watch(ownStream(ctx, number), storeKey(0),
			clientv3.WithRange(storeKey(storeKeys/10)), clientv3.WithRev(s.filled+1))
		if len(first.Events) == 0 {
			return fmt.Errorf("a watch ended without an event: %v", first.Err())
		}
		return expect("revision of the event", first.Events[0].Kv.ModRevision, last.Header.Revision)
	})
}

func (s *largeStore) listPages(ctx context.Context) error {
	return forEach(pages, 1, func(page int) error {
		first := page * keysPerPage
		response, err := s.client.all.Get(ctx, storeKey(first),
			clientv3.WithRange(clientv3.GetPrefixRangeEnd(storePrefix)), clientv3.WithLimit(keysPerPage))
		if err != nil {
			return err
		}
		return expect("keys of the page", len(response.Kvs), keysPerPage)
	})
}

// expectOnly checks which key of the store a get with these options returns.
func (s *largeStore) expectOnly(ctx context.Context, options []clientv3.OpOption, key string) error {
	response, err := s.client.all.Get(ctx, storePrefix, options...)
	if err != nil {
		return err
	}
	if err := expect("keys", len(response.Kvs), 1); err != nil {
		return err
	}
	return expect("key", string(response.Kvs[0].Key), key)
}

func (s *largeStore) saveSnapshot(ctx context.Context) error {
	response, err := s.client.each[0].SnapshotWithVersion(ctx)
	if err != nil {
		return err
	}
	defer response.Snapshot.Close()
	bytes, err := io.Copy(io.Discard, response.Snapshot)
	if err == nil && bytes < storeKeys*valueBytes {
		return fmt.Errorf("the snapshot has only %d bytes", bytes)
	}
	return err
}

// watchKeys watches each of the first keys in a stream of its own.
func (s *largeStore) watchKeys(ctx context.Context) ([]clientv3.WatchChan, error) {
	watches := make([]clientv3.WatchChan, watchedKeys)
	return watches, forEach(watchedKeys, requestsAtOnce, func(number int) (err error) {
		watches[number], err = s.client.openWatch(ownStream(ctx, number), storeKey(number))
		return err
	})
}

// putWatched ends when each watch has all its events.
func (s *largeStore) putWatched(ctx context.Context) error {
	watches, err := s.watchKeys(ctx)
	if err != nil {
		return err
	}
	if err := forEach(putsPerWatch, 1, func(int) error { return s.client.putKeys(ctx, 0, watchedKeys) }); err != nil {
		return err
	}
	return forEach(watchedKeys, 1, func(number int) error { return awaitEvents(watches[number], putsPerWatch) })
}

func (s *largeStore) grantLeases(ctx context.Context) error {
	s.leases = make([]clientv3.LeaseID, leasedKeys)
	return forEach(len(s.leases), requestsAtOnce, func(number int) error {
		lease, err := s.client.all.Grant(ctx, leaseTTLSeconds)
		if err != nil {
			return err
		}
		s.leases[number] = lease.ID
		_, err = s.client.all.Put(ctx, storeKey(number), "", clientv3.WithIgnoreValue(), clientv3.WithLease(lease.ID))
		return err
	})
}

func (s *largeStore) renewLeases(ctx context.Context) error {
	return forEach(len(s.leases), requestsAtOnce, func(number int) error {
		_, err := s.client.all.KeepAliveOnce(ctx, s.leases[number])
		return err
	})
}

func (s *largeStore) expireLeases(ctx context.Context) error {
	err := forEach(leasedKeys, requestsAtOnce, func(int) error {
		_, err := s.client.all.Grant(ctx, shortTTLSeconds)
		return err
	})
	for err == nil {
		time.Sleep(expiryPollInterval)
		var all *clientv3.LeaseLeasesResponse
		if all, err = s.client.all.Leases(ctx); err == nil && len(all.Leases) <= len(s.leases) {
			return expect("leases", len(all.Leases), len(s.leases))
		}
	}
	return err
}

func (s *largeStore) deleteAll(ctx context.Context) error {
	const tenth = storeKeys / 10
	watches, err := s.watchKeys(ctx)
	if err != nil {
		return err
	}
	err = forEach(10, 1, func(part int) error {
		response, err := s.client.all.Delete(ctx, storeKey(part*tenth), clientv3.WithRange(storeKey((part+1)*tenth)))
		if err != nil {
			return err
		}
		return expect("deleted keys", response.Deleted, tenth)
	})
	if err != nil {
		return err
	}
	return forEach(watchedKeys, 1, func(number int) error { return awaitEvents(watches[number], 1) })
}

// useQueue puts a key, gets the oldest one and deletes it, as etcd's recipe for queues does.
func (s *largeStore) useQueue(ctx context.Context) error {
	return forEach(queuedKeys, 1, func(number int) error {
		key := storeKey(storeKeys + number)
		if _, err := s.client.all.Put(ctx, key, ""); err != nil {
			return err
		}
		if err := s.expectOnly(ctx, clientv3.WithFirstRev(), key); err != nil {
			return err
		}
		_, err := s.client.all.Delete(ctx, key)
		return err
	})
}

func expect[T comparable](what string, got, wanted T) error {
	if got != wanted {
		return fmt.Errorf("%s: got %v, expected %v", what, got, wanted)
	}
	return nil
}
