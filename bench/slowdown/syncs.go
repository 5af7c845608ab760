package main

import (
	"fmt"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// The structures of seccomp_unotify(2).
type (
	notification struct {
		id uint64
		_  [72]byte
	}
	response struct {
		id    uint64
		_     int64
		_     int32
		flags uint32
	}
)

// delaySyncs has each fsync and fdatasync wait before it begins, in this thread and in the processes
// that it starts. A seccomp filter also reaches programs in Go, and stops no other system call.
func delaySyncs(by time.Duration) error {
	listener, err := filterSyncs()
	if err != nil {
		return fmt.Errorf("a seccomp filter cannot be installed: %w", err)
	}
	resume := delay(by, func(id uint64) {
		goOn := response{id: id, flags: unix.SECCOMP_USER_NOTIF_FLAG_CONTINUE}
		for !ioctl(listener, unix.SECCOMP_IOCTL_NOTIF_SEND, unsafe.Pointer(&goOn)) {
		}
	})
	go func() {
		for {
			var sync notification
			if ioctl(listener, unix.SECCOMP_IOCTL_NOTIF_RECV, unsafe.Pointer(&sync)) && sync.id != 0 {
				resume(sync.id)
			}
		}
	}()
	return nil
}

func filterSyncs() (uintptr, error) {
	const isCall = unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K
	filter := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS}, // the number of the call
		{Code: isCall, K: unix.SYS_FSYNC, Jt: 2},
		{Code: isCall, K: unix.SYS_FDATASYNC, Jt: 1},
		{Code: unix.BPF_RET, K: unix.SECCOMP_RET_ALLOW},
		{Code: unix.BPF_RET, K: unix.SECCOMP_RET_USER_NOTIF},
	}
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	if err := unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err != nil {
		return 0, err
	}
	const flags = unix.SECCOMP_FILTER_FLAG_NEW_LISTENER |
		unix.SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV | // else each signal would begin the wait anew
		unix.SECCOMP_FILTER_FLAG_SPEC_ALLOW // else some kernels would slow the whole program
	listener, _, errno := unix.Syscall(
		unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, flags, uintptr(unsafe.Pointer(&program)))
	if errno != 0 {
		return 0, errno
	}
	return listener, nil
}

// ioctl returns false if a signal has interrupted it.
func ioctl(listener, request uintptr, argument unsafe.Pointer) bool {
	_, _, errno := unix.Syscall(unix.SYS_IOCTL, listener, request, uintptr(argument))
	if errno != 0 && errno != unix.EINTR && errno != unix.ENOENT { // ENOENT: the caller was killed
		fail(fmt.Errorf("a sync cannot be delayed: %w", errno))
	}
	return errno != unix.EINTR
}
