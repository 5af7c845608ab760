package main

import (
	"context"
	"errors"
	"testing"
)

func TestAStepIsProbedWhileItWorksAndAfterIt(t *testing.T) {
	probed := make(chan struct{})
	waiting := step{"wait", func(context.Context) error { <-probed; return nil }}
	probes := 0
	seen, err := waiting.measure(t.Context(), func() error {
		if probes++; probes == 1 {
			close(probed)
			return errors.New("no leader")
		}
		return nil
	})
	if err != nil || probes < 2 || seen.failedProbes != 1 {
		t.Errorf("%d probes, %+v, %v", probes, seen, err)
	}
}

func TestAWrongResponseFailsTheStep(t *testing.T) {
	wrong := step{"count", func(context.Context) error { return expect("keys", 1, 2) }}
	_, err := wrong.measure(t.Context(), func() error { return nil })
	if err == nil || err.Error() != "count: keys: got 1, expected 2" {
		t.Errorf("got %v", err)
	}
}

func TestLineOfAStepEndsWithItsTitle(t *testing.T) {
	if line := (stepResult{3, 2, 1}).line("compact again"); line != "3 2 1 compact again" {
		t.Error(line)
	}
}
