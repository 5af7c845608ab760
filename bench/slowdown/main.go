// Command slowdown runs a command as if the disk and the network were slower. Linux only.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"syscall"
	"time"
)

const usage = `Usage: bench/slow [--sync TIME] [--round-trip TIME] [--mbits N] COMMAND [ARGUMENT...]
Runs a command as if the disk and the network were slower. Needs Linux 5.19.
  --sync TIME         Each fsync and fdatasync takes this much longer, such as 2ms.
  --round-trip TIME   So does each round trip on 127.0.0.1.
  --mbits N           Each TCP connection there carries N Mbit/s in each direction.
With the last two, the command gets a network of its own, without the internet.
That needs root and the program ip.
`

// slowness has zeros for what stays as it is.
type slowness struct {
	sync, roundTrip time.Duration
	megabits        uint
}

func main() {
	flag.Usage = func() { fmt.Fprint(os.Stderr, usage) }
	var slow slowness
	flag.DurationVar(&slow.sync, "sync", 0, "")
	flag.DurationVar(&slow.roundTrip, "round-trip", 0, "")
	flag.UintVar(&slow.megabits, "mbits", 0, "")
	flag.Parse()
	if flag.NArg() == 0 || slow.sync < 0 || slow.roundTrip < 0 {
		flag.Usage()
		os.Exit(2)
	}
	os.Exit(exitCode(run(slow, flag.Args())))
}

func exitCode(err error) int {
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		if status := exit.Sys().(syscall.WaitStatus); status.Signaled() {
			return 128 + int(status.Signal())
		}
		return exit.ExitCode()
	} else if err != nil {
		fail(err)
	}
	return 0
}

func run(slow slowness, words []string) error {
	runtime.LockOSThread() // the command inherits the network and the filter from this thread
	if slow.roundTrip > 0 || slow.megabits > 0 {
		if err := delayPackets(slow.roundTrip/2, slow.megabits); err != nil {
			return fmt.Errorf("the network cannot be slowed: %w", err)
		}
	}
	if slow.sync > 0 {
		if err := delaySyncs(slow.sync); err != nil {
			return fmt.Errorf("--sync: %w", err)
		}
	}
	command := exec.Command(words[0], words[1:]...)
	command.Stdin, command.Stdout, command.Stderr = os.Stdin, os.Stdout, os.Stderr
	// Without this process the command's syncs would fail, so it ends last.
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP)
	if err := command.Start(); err != nil {
		return err
	}
	go func() {
		for received := range signals {
			_ = command.Process.Signal(received) // it may have ended
		}
	}()
	return command.Wait()
}

func fail(err error) {
	fmt.Fprintln(os.Stderr, "bench/slow:", err)
	os.Exit(1)
}
