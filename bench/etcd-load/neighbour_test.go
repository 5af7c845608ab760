package main

import (
	"errors"
	"testing"
	"time"
)

func TestNeighboursCountBusyPutsAndTimeQuietOnes(t *testing.T) {
	busy, quiet := &oneKey{}, &oneKey{}
	pair := newNeighbours(busy, quiet, 2)
	for len(busy.versions) == 0 || len(quiet.versions) == 0 {
		busyBefore, quietBefore := len(busy.versions), len(quiet.versions)
		seen, err := pair.run(1, 1024, time.Millisecond)
		if err != nil {
			t.Fatal(err)
		}
		if seen.answers != len(busy.versions)-busyBefore || len(seen.latencies) != len(quiet.versions)-quietBefore {
			t.Fatalf("%d answers and %d latencies", seen.answers, len(seen.latencies))
		}
	}
	if len(busy.versions[0]) != 1024 || len(quiet.versions[0]) != valueBytes {
		t.Errorf("values of %d and %d bytes", len(busy.versions[0]), len(quiet.versions[0]))
	}
	if slots := pair.allSlots(); len(slots) != 2 || slots[0].group == slots[1].group {
		t.Error("the neighbours do not have a group each")
	}
}

func TestTheBusyNeighbourHasAllGroupsButTheLast(t *testing.T) {
	pair := newNeighbours(&oneKey{}, &oneKey{}, 1000)
	if pair.busy.groups != 999 || pair.quiet.group != 999 {
		t.Errorf("%d busy groups; the quiet one is %d", pair.busy.groups, pair.quiet.group)
	}
}

func TestFailuresOfTheQuietNeighbourCount(t *testing.T) {
	quiet := &oneKey{failure: errors.New("refused")}
	pair := newNeighbours(&oneKey{}, quiet, 2)
	for len(quiet.versions) == 0 {
		if seen, err := pair.run(1, valueBytes, time.Millisecond); err != nil || seen.failures != len(quiet.versions) {
			t.Fatalf("%d failures, error %v", seen.failures, err)
		}
	}
}
