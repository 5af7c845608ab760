package main

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/metadata"
)

const (
	attemptTimeout = 5 * time.Second
	leaderTimeout  = time.Minute // less than bench/run waits for an answer
	pollInterval   = 20 * time.Millisecond
	groupsAtOnce   = 16 // whose leaders are awaited
	anyKey         = "none"

	// Asking for each of thousands would take as long as what is measured.
	maxCheckedGroups = 100
)

// client is etcd's client with all endpoints. It takes them in turn, so two thirds of the requests
// go to followers.
type client struct {
	all *clientv3.Client
	// each has one endpoint, to find out whether that server is ready.
	each []*clientv3.Client
	// others are like separate programs.
	others []*clientv3.Client
	secure *tls.Config
	// groups name a group of Multiraft in each request; etcd ignores that.
	groups    []context.Context
	compacted []int64
	// endWatches is nil while none are open.
	endWatches context.CancelFunc
}

// connect uses plain text if secure is nil.
func connect(servers []string, groups int, secure *tls.Config) (*client, error) {
	all, err := dial(secure, servers...)
	if err != nil {
		return nil, err
	}
	c := &client{all: all, secure: secure}
	for _, server := range servers {
		one, err := dial(secure, server)
		if err != nil {
			return nil, err
		}
		c.each = append(c.each, one)
	}
	for id := 1; id <= groups; id++ { // 0 is the group of NuRaft servers
		name := metadata.Pairs("multiraft-group", strconv.Itoa(id))
		c.groups = append(c.groups, metadata.NewOutgoingContext(context.Background(), name))
		c.compacted = append(c.compacted, 1) // the revision of an empty store
	}
	return c, nil
}

// dial reconnects without gRPC's pause of a second, which would count as the servers' start.
func dial(secure *tls.Config, servers ...string) (*clientv3.Client, error) {
	reconnect := grpc.WithConnectParams(grpc.ConnectParams{
		Backoff:           backoff.Config{BaseDelay: pollInterval, Multiplier: 1, MaxDelay: pollInterval},
		MinConnectTimeout: attemptTimeout,
	})
	return clientv3.New(clientv3.Config{
		Endpoints:   servers,
		TLS:         secure,
		Logger:      zap.NewNop(),
		DialOptions: []grpc.DialOption{reconnect},
	})
}

// separate replaces the other clients by so many, each connected to all endpoints.
func (c *client) separate(count int) ([]store, error) {
	for _, other := range c.others {
		if err := other.Close(); err != nil {
			return nil, err
		}
	}
	c.others = nil
	var stores []store
	for range count {
		other, err := dial(c.secure, c.all.Endpoints()...)
		if err != nil {
			return nil, err
		}
		c.others = append(c.others, other)
		if err := awaitRead(c.groups[0], other); err != nil {
			return nil, err
		}
		stores = append(stores, &client{all: other, groups: c.groups})
	}
	return stores, nil
}

// awaitLeaders returns once every server answers a linearizable read of every group.
func (c *client) awaitLeaders() error {
	return forEach(len(c.groups), groupsAtOnce, func(group int) error {
		err := inParallel(len(c.each), func(server int) error { return awaitRead(c.groups[group], c.each[server]) })
		if err != nil {
			return fmt.Errorf("a server does not answer for group %d: %w", group, err)
		}
		return nil
	})
}

// forSomeGroups checks groups that are spread evenly.
func (c *client) forSomeGroups(check func(named context.Context) error) error {
	checked := min(len(c.groups), maxCheckedGroups)
	return forEach(checked, groupsAtOnce, func(number int) error {
		return check(c.groups[(number+1)*len(c.groups)/checked-1])
	})
}

func awaitRead(named context.Context, server *clientv3.Client) error {
	return await(named, func(ctx context.Context) error {
		_, err := server.Get(ctx, anyKey)
		return err
	})
}

// await repeats a request until it succeeds, or for as long as a leader may take.
func await(named context.Context, request func(context.Context) error) error {
	deadline := time.Now().Add(leaderTimeout)
	for {
		limited, cancel := context.WithTimeout(named, attemptTimeout)
		err := request(limited)
		cancel()
		if err == nil || time.Now().After(deadline) {
			return err
		}
		time.Sleep(pollInterval)
	}
}

func (c *client) put(group int, key, value string) error {
	_, err := c.all.Put(c.groups[group], key, value)
	return err
}

// putIf writes as a kube-apiserver does: in a transaction that checks the key, and else reads it.
func (c *client) putIf(group int, key, value string, minVersion int64) error {
	response, err := c.all.Txn(c.groups[group]).
		If(clientv3.Compare(clientv3.Version(key), ">", minVersion-1)).
		Then(clientv3.OpPut(key, value)).
		Else(clientv3.OpGet(key)).
		Commit()
	if err == nil && !response.Succeeded {
		return fmt.Errorf("key %s has fewer than %d versions", key, minVersion)
	}
	return err
}

// watch replaces the open watches by so many, of prefixes in the first group that nobody writes.
func (c *client) watch(count int) error {
	if c.endWatches != nil {
		c.endWatches()
	}
	var open context.Context
	open, c.endWatches = context.WithCancel(c.groups[0])
	return inParallel(count, func(number int) error {
		_, err := c.openWatch(ownStream(open, number), fmt.Sprintf("idle-%06d/", number))
		return err
	})
}

// openWatch returns once the server has created the watch.
func (c *client) openWatch(ctx context.Context, prefix string) (clientv3.WatchChan, error) {
	events := c.all.Watch(ctx, prefix, clientv3.WithPrefix(), clientv3.WithCreatedNotify())
	if first := <-events; !first.Created || first.Canceled {
		return nil, fmt.Errorf("no watch of %s: %v", prefix, first.Err())
	}
	return events, nil
}

// ownStream gives a watch a stream of its own, as if it came from another program.
func ownStream(ctx context.Context, number int) context.Context {
	return metadata.AppendToOutgoingContext(ctx, "stream", strconv.Itoa(number))
}

func (c *client) get(group int, key string) (version int64, value []byte, err error) {
	response, err := c.all.Get(c.groups[group], key)
	if err != nil || len(response.Kvs) == 0 {
		return 0, nil, err
	}
	return response.Kvs[0].Version, response.Kvs[0].Value, nil
}

// list is like get, but also reads the keys that differ only in their last digit.
func (c *client) list(group int, key string) (version int64, value []byte, err error) {
	response, err := c.all.Get(c.groups[group], key[:len(key)-1], clientv3.WithPrefix())
	if err != nil {
		return 0, nil, err
	}
	for _, found := range response.Kvs {
		if string(found.Key) == key {
			return found.Version, found.Value, nil
		}
	}
	return 0, nil, nil
}

func (c *client) compact() error {
	return inParallel(len(c.groups), func(group int) error {
		response, err := c.all.Get(c.groups[group], anyKey)
		if err != nil || response.Header.Revision == c.compacted[group] {
			return err
		}
		c.compacted[group] = response.Header.Revision
		_, err = c.all.Compact(c.groups[group], c.compacted[group], clientv3.WithCompactPhysical())
		if errors.Is(err, rpctypes.ErrCompacted) {
			return nil // etcd has one store for all groups
		}
		return err
	})
}

// forEach works on the numbers below count, on so many at once.
func forEach(count, atOnce int, work func(int) error) error {
	return inParallel(atOnce, func(first int) error {
		for number := first; number < count; number += atOnce {
			if err := work(number); err != nil {
				return err
			}
		}
		return nil
	})
}

func inParallel(count int, work func(int) error) error {
	failures := make([]error, count)
	var running sync.WaitGroup
	for i := range count {
		running.Go(func() { failures[i] = work(i) })
	}
	running.Wait()
	return errors.Join(failures...)
}
