package main

import (
	"errors"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func TestAMissingEventEndsTheRound(t *testing.T) {
	watch := make(chan clientv3.WatchResponse, 1)
	watch <- clientv3.WatchResponse{} // only progress
	close(watch)
	_, err := runRound(1, time.Minute, func(int) error { return awaitRevision(watch, 2) })
	if !errors.Is(err, errWrong) {
		t.Errorf("got %v", err)
	}
}

func TestALockHasOneHolderAtEachRevision(t *testing.T) {
	var lock lockHistory
	if err := errors.Join(lock.add(5, 8), lock.add(2, 5)); err != nil {
		t.Fatal(err)
	}
	if err := lock.add(7, 9); !errors.Is(err, errWrong) {
		t.Errorf("got %v", err)
	}
}
