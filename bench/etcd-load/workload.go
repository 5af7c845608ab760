package main

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"maps"
	"math/rand"
	"slices"
	"time"
)

const (
	valueBytes    = 256
	sequenceBytes = 8
	mixedPerPut   = 10 // requests
)

type request string

const (
	put   request = "PUT"
	get   request = "GET"
	list  request = "LIST"
	txn   request = "TXN"
	mixed request = "MIXED"
)

type store interface {
	put(group int, key, value string) error
	putIf(group int, key, value string, minVersion int64) error
	get(group int, key string) (version int64, value []byte, err error)
	list(group int, key string) (version int64, value []byte, err error)
}

// workload is a closed loop: each slot has one request under way and its own key, so that the last
// value and the number of writes of every key are known and every read can be checked.
type workload struct {
	store      store
	ownStores  []store // for the first slots of the next rounds
	groups     int
	keyPrefix  string
	valueBytes int             // of the next rounds
	slots      map[int][]*slot // by the size of their values
}

func newWorkload(store store, groups int) *workload {
	return &workload{store: store, groups: groups, valueBytes: valueBytes, slots: map[int][]*slot{}}
}

type slot struct {
	store store
	group int
	key   string
	// value begins with the number of the last write.
	value                 []byte
	acknowledged, unknown int64
	acknowledgedSequence  int64
	mixedRequests         int
}

// run works for a time with so many requests outstanding, spread evenly over the groups. It fails
// if a read returned something else than what was written last.
func (w *workload) run(kind request, outstanding int, duration time.Duration) (result, error) {
	slots := w.slots[w.valueBytes]
	for number := len(slots); number < outstanding; number++ {
		value := make([]byte, w.valueBytes)
		rand.New(rand.NewSource(int64(number))).Read(value)
		key := fmt.Sprintf("%s%04d-%06d", w.keyPrefix, w.valueBytes, number)
		slots = append(slots, &slot{group: number % w.groups, key: key, value: value})
	}
	w.slots[w.valueBytes] = slots
	for number, s := range slots {
		s.store = w.store
		if number < len(w.ownStores) {
			s.store = w.ownStores[number]
		}
	}
	return runRound(outstanding, duration, func(number int) error { return slots[number].send(kind) })
}

func (w *workload) allSlots() []*slot {
	return slices.Concat(slices.Collect(maps.Values(w.slots))...)
}

// verify reads the keys back through one client, since their own may be closed.
func verify(reader store, slots []*slot) error {
	for _, s := range slots {
		version, value, err := reader.get(s.group, s.key)
		if err == nil {
			err = s.check(version, value)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *slot) send(kind request) error {
	if kind == mixed {
		if s.mixedRequests%mixedPerPut == 0 {
			kind = put
		}
		s.mixedRequests++
	}
	if kind == put || kind == txn || s.acknowledged == 0 { // there must be something to read
		return s.write(kind)
	}
	read := s.store.get
	if kind == list {
		read = s.store.list
	}
	version, value, err := read(s.group, s.key)
	if err != nil {
		return err
	}
	if stale := s.check(version, value); stale != nil {
		return fmt.Errorf("%w: a read was not linearizable: %w", errWrong, stale)
	}
	return nil
}

func (s *slot) write(kind request) error {
	sequence := s.acknowledged + s.unknown + 1
	binary.BigEndian.PutUint64(s.value, uint64(sequence))
	var err error
	if kind == txn {
		err = s.store.putIf(s.group, s.key, string(s.value), s.acknowledged)
	} else {
		err = s.store.put(s.group, s.key, string(s.value))
	}
	if err != nil {
		s.unknown++
		return err
	}
	s.acknowledged++
	s.acknowledgedSequence = sequence
	return nil
}

func (s *slot) check(version int64, value []byte) error {
	if s.acknowledged == 0 && version == 0 {
		return nil // never written
	}
	written := s.acknowledged + s.unknown
	if version >= s.acknowledged && version <= written && len(value) == len(s.value) {
		sequence := int64(binary.BigEndian.Uint64(value))
		if sequence >= s.acknowledgedSequence && sequence <= written &&
			bytes.Equal(value[sequenceBytes:], s.value[sequenceBytes:]) {
			return nil
		}
	}
	return fmt.Errorf("group %d key %s: %d writes acknowledged and %d unknown, version %d with %d bytes",
		s.group, s.key, s.acknowledged, s.unknown, version, len(value))
}
