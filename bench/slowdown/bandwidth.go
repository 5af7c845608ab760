package main

import (
	"maps"
	"time"
)

// A packet that would wait longer is dropped, as by a switch.
const maxQueueTime = 50 * time.Millisecond

// ports are the source and destination port of a flow.
type ports [4]byte

// flow is one direction of a TCP connection.
type flow struct {
	busyUntil time.Time
	// lastPassed is closed once the last packet is passed on.
	lastPassed chan struct{}
}

func (f flow) isIdle(now time.Time) bool {
	select {
	case <-f.lastPassed:
		return now.After(f.busyUntil)
	default:
		return false
	}
}

// limiter passes on the packets of each flow in order, at its rate.
type limiter struct {
	megabits uint
	passOn   func([]byte)
	flows    map[ports]flow
}

func newLimiter(megabits uint, passOn func([]byte)) limiter {
	return limiter{megabits, passOn, map[ports]flow{}}
}

// send takes IPv4 packets with TCP from one goroutine.
func (l limiter) send(packet []byte) {
	key, now := ports(packet[4*(packet[0]&0xf):]), time.Now()
	before, known := l.flows[key]
	if !known {
		maps.DeleteFunc(l.flows, func(_ ports, other flow) bool { return other.isIdle(now) })
	}
	wait := max(0, before.busyUntil.Sub(now))
	if wait > maxQueueTime {
		return
	}
	sending := time.Duration(8*len(packet)) * time.Microsecond / time.Duration(l.megabits)
	passed := make(chan struct{})
	l.flows[key] = flow{now.Add(wait + sending), passed}
	time.AfterFunc(wait, func() {
		if known {
			<-before.lastPassed
		}
		l.passOn(packet)
		close(passed)
	})
}
