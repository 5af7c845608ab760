package main

import (
	"bytes"
	"fmt"
	"os/exec"
	"time"

	"golang.org/x/sys/unix"
)

const (
	device         = "slow"
	maxPacketBytes = 65535
)

// What a program sends goes to the device, and only what comes back from there is delivered.
const routes = `
ip link set lo up
ip link set slow mtu 65535 txqueuelen 10000 up
cd /proc/sys/net/ipv4/conf
echo 1 >slow/accept_local
echo 1 >slow/route_localnet
echo 0 >slow/rp_filter
echo 0 >all/rp_filter
ip route add 127.0.0.0/8 dev slow src 127.0.0.1 table 1
ip rule add priority 1 iif lo ipproto tcp table 1
ip rule add priority 2 table local
ip rule delete priority 0
`

// Large packets would fill a flow's queue. BBR would overrate the flow, and lose many packets.
const limitedRoutes = routes + `
ip link set slow mtu 9000
ip route replace 127.0.0.0/8 dev slow src 127.0.0.1 table 1 congctl cubic
`

// delayPackets moves this thread to a new network, in which TCP packets to 127.0.0.1 are delayed.
// Their rate is limited too, unless megabits is 0.
// Unlike netem, which some kernels lack, that takes only a TUN device.
func delayPackets(by time.Duration, megabits uint) error {
	if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
		return fmt.Errorf("creating a network namespace needs root: %w", err)
	}
	tun, err := openTun()
	if err != nil {
		return fmt.Errorf("/dev/net/tun: %w", err)
	}
	send := delay(by, func(packet []byte) {
		if _, err := unix.Write(tun, packet); err != nil {
			fail(fmt.Errorf("a packet cannot be delivered: %w", err))
		}
	})
	script := routes
	if megabits > 0 {
		script, send = limitedRoutes, newLimiter(megabits, send).send
	}
	if output, err := exec.Command("sh", "-ec", script).CombinedOutput(); err != nil {
		return fmt.Errorf("%w: %s", err, bytes.TrimSpace(output))
	}
	go func() {
		packet := make([]byte, maxPacketBytes)
		for {
			if size, err := unix.Read(tun, packet); err == nil {
				send(bytes.Clone(packet[:size]))
			} else if err != unix.EINTR {
				fail(fmt.Errorf("a packet cannot be read: %w", err))
			}
		}
	}()
	return nil
}

func openTun() (int, error) {
	request, err := unix.NewIfreq(device)
	if err != nil {
		return 0, err
	}
	request.SetUint16(unix.IFF_TUN | unix.IFF_NO_PI)
	tun, err := unix.Open("/dev/net/tun", unix.O_RDWR|unix.O_CLOEXEC, 0)
	if err != nil {
		return 0, err
	}
	return tun, unix.IoctlIfreq(tun, unix.TUNSETIFF, request)
}
