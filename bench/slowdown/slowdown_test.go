package main

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/sys/unix"
)

// Only lower bounds are checked, which hold on a busy machine too.
const added = 100 * time.Millisecond

// runAgain runs the calling test in a slowed process; there it returns false.
func runAgain(t *testing.T, slow slowness) bool {
	if os.Getenv("SLOWED") != "" {
		return false
	}
	t.Setenv("SLOWED", "yes")
	err := run(slow, []string{os.Args[0], "-test.run=^" + t.Name() + "$"})
	// Without root or TUN, or below another filter with a listener.
	for _, cause := range []error{os.ErrPermission, os.ErrNotExist, syscall.EBUSY} {
		if errors.Is(err, cause) {
			t.Skip(err)
		}
	}
	check(t, err)
	return true
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func checkSlow(t *testing.T, action func() error) {
	t.Helper()
	start := time.Now()
	check(t, action())
	if took := time.Since(start); took < added {
		t.Errorf("it took only %v", took)
	}
}

func TestSyncsAreDelayed(t *testing.T) {
	if runAgain(t, slowness{sync: added}) {
		return
	}
	file, err := os.Create(filepath.Join(t.TempDir(), "file"))
	check(t, err)
	defer file.Close()
	checkSlow(t, file.Sync)
	checkSlow(t, exec.Command("sync", "--data", file.Name()).Run)
}

func TestRoundTripsAreDelayed(t *testing.T) {
	if runAgain(t, slowness{roundTrip: added}) {
		return
	}
	server, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	defer server.Close()
	checkSlow(t, func() error {
		_, err := net.DialTimeout("tcp", server.Addr().String(), time.Minute)
		return err
	})
}

func TestBandwidthIsLimited(t *testing.T) {
	if runAgain(t, slowness{megabits: 80}) {
		return
	}
	const bytes = 1_000_000 + maxPacketBytes // nothing waits for the last packet
	server, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	defer server.Close()
	sender, err := net.Dial("tcp", server.Addr().String())
	check(t, err)
	defer sender.Close()
	receiver, err := server.Accept()
	check(t, err)
	defer receiver.Close()
	checkSlow(t, func() error {
		go sender.Write(make([]byte, bytes))
		_, err := io.CopyN(io.Discard, receiver, bytes)
		return err
	})
	socket, err := sender.(*net.TCPConn).File()
	check(t, err)
	defer socket.Close()
	control, err := unix.GetsockoptString(int(socket.Fd()), unix.IPPROTO_TCP, unix.TCP_CONGESTION)
	check(t, err)
	segmentBytes, err := unix.GetsockoptInt(int(socket.Fd()), unix.IPPROTO_TCP, unix.TCP_MAXSEG)
	check(t, err)
	if control != "cubic" || segmentBytes > 9000 {
		t.Errorf("%s, with segments of %d bytes", control, segmentBytes)
	}
}

const sourcePort = 20 // its place in a packet

// sendFrom sends a packet from each port, which takes 40 ms at 1 Mbit/s. The last byte is its number.
func sendFrom(link limiter, sourcePorts ...byte) {
	const ipv4 = 0x45
	for number, port := range sourcePorts {
		packet := make([]byte, 5000)
		packet[0], packet[sourcePort], packet[len(packet)-1] = ipv4, port, byte(number)
		link.send(packet)
		synctest.Wait()
	}
}

func TestEachFlowHasItsOwnQueue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // with a clock of its own
		start := time.Now()
		passed := make(chan string, 10)
		link := newLimiter(1, func(packet []byte) { passed <- fmt.Sprint(packet[sourcePort], " at ", time.Since(start)) })
		sendFrom(link, 1, 1, 1, 2)
		time.Sleep(time.Second)
		var all []string
		for len(passed) > 0 {
			all = append(all, <-passed)
		}
		if !slices.Equal(all, []string{"1 at 0s", "2 at 0s", "1 at 40ms"}) {
			t.Error(all)
		}
	})
}

func TestAPacketWaitsForALateOneOfItsFlow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		passed := make(chan byte, 2)
		sendFrom(newLimiter(1, func(packet []byte) {
			number := packet[len(packet)-1]
			if number == 0 {
				time.Sleep(time.Second)
			}
			passed <- number
		}), 1, 1)
		if numbers := []byte{<-passed, <-passed}; !slices.Equal(numbers, []byte{0, 1}) {
			t.Error(numbers)
		}
	})
}

func TestIdleFlowsAreForgotten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		link := newLimiter(1, func([]byte) {})
		sendFrom(link, 1, 2, 3)
		time.Sleep(time.Second)
		sendFrom(link, 4, 5)
		if len(link.flows) != 2 {
			t.Error(link.flows)
		}
	})
}

func TestItemsKeepTheirOrder(t *testing.T) {
	passed := make(chan int)
	add := delay(time.Millisecond, func(item int) { passed <- item })
	add(1)
	add(2)
	add(3)
	if items := []int{<-passed, <-passed, <-passed}; !slices.Equal(items, []int{1, 2, 3}) {
		t.Error(items)
	}
}

func TestSignalsReachTheCommand(t *testing.T) {
	for _, name := range []string{"INT", "TERM", "HUP"} {
		script := "sleep 60 & trap 'kill -9 $!; exit 7' " + name + "; kill -" + name + " $PPID; wait"
		if code := exitCode(run(slowness{}, []string{"sh", "-c", script})); code != 7 {
			t.Errorf("%s: %d", name, code)
		}
	}
}

func TestTheExitCodeIsThatOfTheCommand(t *testing.T) {
	for script, wanted := range map[string]int{"exit 0": 0, "exit 3": 3, "kill -9 $$": 137} {
		if code := exitCode(run(slowness{}, []string{"sh", "-c", script})); code != wanted {
			t.Errorf("%s: %d", script, code)
		}
	}
}
