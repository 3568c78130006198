package sockets

import "net"

// errClosed is the only use of package net. In the copy below that package, it is internal/poll.ErrNetClosing.
var errClosed = net.ErrClosed
