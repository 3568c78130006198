//go:build linux && amd64

package kernel

import (
	"fmt"

	"golang.org/x/sys/unix"
)

// socketCalls are the rows of calls for sockets.
var socketCalls = map[uintptr]call{
	unix.SYS_SOCKET:      {always: (*Kernel).socket},
	unix.SYS_SOCKETPAIR:  {pointers: []int{3}, always: refuseSocket},
	unix.SYS_SETSOCKOPT:  {onSocket: true},
	unix.SYS_GETSOCKOPT:  {onSocket: true},
	unix.SYS_SENDMSG:     {onSocket: true},
	unix.SYS_RECVMSG:     {onSocket: true},
	unix.SYS_RECVMMSG:    {onSocket: true},
	unix.SYS_SENDMMSG:    {onSocket: true},
	unix.SYS_SENDTO:      {onSocket: true},
	unix.SYS_RECVFROM:    {onSocket: true},
	unix.SYS_GETSOCKNAME: {onSocket: true},
	unix.SYS_GETPEERNAME: {onSocket: true},
	unix.SYS_BIND:        {pointers: []int{1}, onSocket: true},
	unix.SYS_CONNECT:     {pointers: []int{1}, onSocket: true},
	unix.SYS_SHUTDOWN:    {onSocket: true},
	unix.SYS_POLL:        {pointers: []int{0}, always: (*Kernel).poll},
	unix.SYS_PPOLL:       {pointers: []int{0, 2}, always: (*Kernel).poll},
}

var families = map[int]string{
	unix.AF_UNIX: "AF_UNIX", unix.AF_INET: "AF_INET", unix.AF_INET6: "AF_INET6",
	unix.AF_NETLINK: "AF_NETLINK", unix.AF_PACKET: "AF_PACKET",
}

func refuseSocket(k *Kernel, r request) (int, error) {
	family, named := families[r.int(0)]
	if !named {
		family = fmt.Sprint("family ", r.int(0))
	}
	k.config.Notes.add("refused a socket ("+family+")", "; outside package net, only UDP sockets are simulated")
	return 0, unix.EAFNOSUPPORT
}
