package main

import (
	"errors"
	"strings"
	"testing"
	"time"
)

// oneKey keeps every version of the key of a single slot.
type oneKey struct {
	versions []string
	// behind is how many versions a read misses.
	behind  int
	failure error
}

func (k *oneKey) put(_ int, _, value string) error {
	k.versions = append(k.versions, value)
	return k.failure
}

func (k *oneKey) putIf(group int, key, value string, minVersion int64) error {
	if int64(len(k.versions)-k.behind) < minVersion {
		return errors.New("too few versions")
	}
	return k.put(group, key, value)
}

func (k *oneKey) get(int, string) (int64, []byte, error) {
	version := len(k.versions) - k.behind
	return int64(version), []byte(k.versions[version-1]), nil
}

// list never finds the key.
func (k *oneKey) list(int, string) (int64, []byte, error) {
	return 0, nil, nil
}

func writtenTwice(t *testing.T) (*workload, *oneKey) {
	key := &oneKey{}
	load := newWorkload(key, 1)
	for len(key.versions) < 2 {
		if _, err := load.run(put, 1, time.Millisecond); err != nil {
			t.Fatal(err)
		}
	}
	return load, key
}

func TestALostWriteIsFound(t *testing.T) {
	load, key := writtenTwice(t)
	if err := verify(load.store, load.allSlots()); err != nil {
		t.Fatal(err)
	}
	key.behind = 1
	if verify(load.store, load.allSlots()) == nil {
		t.Error("the last write is missing, and verify accepts that")
	}
}

func TestValuesOfAnotherSizeHaveTheirOwnKey(t *testing.T) {
	load, key := writtenTwice(t)
	load.valueBytes = 8192
	for before := len(key.versions); len(key.versions) == before; {
		if _, err := load.run(put, 1, time.Millisecond); err != nil {
			t.Fatal(err)
		}
	}
	if bytes := len(key.versions[len(key.versions)-1]); bytes != 8192 {
		t.Errorf("a value of %d bytes", bytes)
	}
	if slots := load.allSlots(); len(slots) != 2 || slots[0].key == slots[1].key {
		t.Error("the sizes share a key")
	}
}

func TestASlotUsesItsOwnClientOnlyWhileItHasOne(t *testing.T) {
	load, shared := writtenTwice(t)
	putTo := func(wanted, other *oneKey) {
		before, otherBefore := len(wanted.versions), len(other.versions)
		for len(wanted.versions) == before {
			if _, err := load.run(put, 1, time.Millisecond); err != nil {
				t.Fatal(err)
			}
			if len(other.versions) != otherBefore {
				t.Fatal("the put went through the other client")
			}
		}
	}
	own := &oneKey{}
	load.ownStores = []store{own}
	putTo(own, shared)
	load.ownStores = nil
	putTo(shared, own)
}

func TestKeysAreReadBackThroughTheSharedClient(t *testing.T) {
	load, key := writtenTwice(t)
	load.slots[valueBytes][0].store = &oneKey{versions: key.versions, behind: 1}
	if err := verify(load.store, load.allSlots()); err != nil {
		t.Error(err)
	}
}

func TestAListWithoutTheKeyIsFound(t *testing.T) {
	load, _ := writtenTwice(t)
	if _, err := load.run(list, 1, time.Minute); err == nil {
		t.Error("the key is missing, and the load accepts that")
	}
}

func TestATransactionExpectsTheAcknowledgedWrites(t *testing.T) {
	load, key := writtenTwice(t)
	if err := load.slots[valueBytes][0].write(txn); err != nil {
		t.Fatal(err)
	}
	key.behind = 1
	if load.slots[valueBytes][0].write(txn) == nil {
		t.Error("the last write is missing, and the transaction succeeds")
	}
}

func TestAStaleReadEndsTheRound(t *testing.T) {
	load, key := writtenTwice(t)
	key.behind = 1
	_, err := load.run(get, 1, time.Minute)
	if err == nil || !strings.Contains(err.Error(), "not linearizable") {
		t.Errorf("got %v", err)
	}
}

func TestAFailedWriteMayBeThereOrNot(t *testing.T) {
	load, key := writtenTwice(t)
	key.failure = errors.New("timed out")
	if load.slots[valueBytes][0].write(put) == nil {
		t.Fatal("the write did not fail")
	}
	for key.behind = 0; key.behind <= 1; key.behind++ {
		if err := verify(load.store, load.allSlots()); err != nil {
			t.Error(err)
		}
	}
}

func TestLineHasCountsAndPercentilesInNanoseconds(t *testing.T) {
	round := result{answers: 1000, failures: 2, duration: time.Second}
	for latency := time.Duration(999); latency >= 0; latency-- {
		round.latencies = append(round.latencies, latency)
	}
	if line := round.line(); line != "1000 2 1000000000 500 950 990 999" {
		t.Error(line)
	}
}

func TestEveryTenthMixedRequestIsAPut(t *testing.T) {
	load, key := writtenTwice(t)
	before := len(key.versions)
	for range 30 {
		if err := load.slots[valueBytes][0].send(mixed); err != nil {
			t.Fatal(err)
		}
	}
	if puts := len(key.versions) - before; puts != 3 {
		t.Errorf("%d puts in 30 requests", puts)
	}
}
