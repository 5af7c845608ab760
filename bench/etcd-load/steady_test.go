package main

import (
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestSteadyLoadKeepsItsRateAndReportsAWriteThatOutlastsIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var writes atomic.Int64
		load := startSteadyLoad(time.Second, 2, func() error {
			if writes.Add(1) != 3 {
				return nil
			}
			time.Sleep(time.Minute)
			return errors.New("timed out")
		})
		time.Sleep(10*time.Second + time.Millisecond)

		longest, failed := load.stop()

		if writes.Load() != 10 || longest != time.Minute || failed != 1 {
			t.Errorf("%d writes, the longest %v, %d failed", writes.Load(), longest, failed)
		}
	})
}
