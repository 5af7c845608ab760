package main

import "time"

// A packet that would wait longer is dropped, as by a switch.
const maxQueueTime = 50 * time.Millisecond

// flow is one direction of a TCP connection.
type flow struct {
	busyUntil time.Time
	// lastPassed is closed once the last packet is passed on.
	lastPassed chan struct{}
}

// limit returns a function that takes IPv4 packets with TCP from one goroutine. Those of each flow are
// passed on in order, at this rate.
func limit(megabits uint, passOn func([]byte)) func([]byte) {
	flows := map[[4]byte]flow{} // by source and destination port
	return func(packet []byte) {
		ports := [4]byte(packet[4*(packet[0]&0xf):])
		before, now := flows[ports], time.Now()
		wait := max(0, before.busyUntil.Sub(now))
		if wait > maxQueueTime {
			return
		}
		sending := time.Duration(8*len(packet)) * time.Microsecond / time.Duration(megabits)
		passed := make(chan struct{})
		flows[ports] = flow{now.Add(wait + sending), passed}
		time.AfterFunc(wait, func() {
			if before.lastPassed != nil {
				<-before.lastPassed
			}
			passOn(packet)
			close(passed)
		})
	}
}
