package netfile

import "testing"

func TestLogsOfPing(t *testing.T) {
	const head, here = "PING x (10.0.0.1) 56(84) bytes of data.\n", "here>x 4000000ns, x>here 4000000ns"
	checkReadings(t, []reading{
		{"a duplicate", Log, head + "64 bytes from x: icmp_seq=1 ttl=64 time=8 ms\n64 bytes from x: icmp_seq=1 ttl=64 time=80 ms (DUP!)\n", here, "the mean"},
		{"the summary alone", Log, head + "2 packets transmitted, 2 received, 0% packet loss, time 1001ms\nrtt min/avg/max/mdev = 7.0/8.0/9.0/1.0 ms\n", here, "the mean"},
		{"the replies alone", Log, "64 bytes from x (10.0.0.1): icmp_seq=1 ttl=64 time=6 ms\n64 bytes from fe80::1: icmp_seq=1 ttl=64 time=2 ms\n64 bytes from x (10.0.0.1): icmp_seq=2 ttl=64 time=10 ms\n",
			here + ", here>fe80::1 1000000ns, fe80::1>here 1000000ns", "the mean"},
		{"German", Log, "Ping wird ausgeführt für x [10.0.0.1] mit 32 Bytes Daten:\nAntwort von 10.0.0.1: Bytes=32 Zeit=8ms TTL=64\n", here, "the mean"},
		{"traceroute", Log, "traceroute to x (10.0.0.1), 30 hops max, 60 byte packets\n 1  x (10.0.0.1)  8.0 ms  8.0 ms  8.0 ms\n", "", "is traceroute output"},
	})
}

func TestLogsOfMTR(t *testing.T) {
	const head, line = "HOST: me   Loss%   Snt   Last   Avg  Best  Wrst StDev\n", "me>x 1000000ns, x>me 1000000ns, x>y 5000000ns, y>x 5000000ns"
	checkReadings(t, []reading{
		{"with addresses", Log, head + " 1.|-- x (10.0.0.1) 0.0% 10 1.0 2.0 0.9 3.0 0.1\n 2.|-- y 0.0% 10 11.0 12.0 9.9 13.0 0.1\n", line, ""},
		{"with autonomous systems", Log, head + " 1. AS???  x 0.0% 10 1.0 2.0 0.9 3.0 0.1\n 2. AS64496 y 0.0% 10 11.0 12.0 9.9 13.0 0.1\n", line, ""},
		{"other columns", Log, "HOST: me  Loss% Drop Rcv Best Avg\n 1.|-- x 0.0% 0 10 0.9 2.0\n 2.|-- y 0.0% 0 10 9.9 12.0\n", line, ""},
		{"no mean", Log, "HOST: me  Loss% Drop Rcv Best\n 1.|-- x 0.0% 0 10 0.9\n", "", "has no Avg column"},
		{"a line that is cut", Log, head + " 1.|-- x 0.0% 10 1.0 2.0 0.9 3.0 0.1\n 2.|-- y 0.0% 10\n", "me>x 1000000ns, x>me 1000000ns", "3: warning: is an incomplete hop line"},
		{"as CSV", CSV, "Mtr_Version,Start_Time,Status,Host,Hop,Ip,Loss%,Snt, ,Last,Avg,Best,Wrst,StDev,\nMTR.0.95,1700000000,OK,y,1,x,0.00,10,0,1.0,2.0,0.9,3.0,0.1\nMTR.0.95,1700000000,OK,y,2,y,0.00,10,0,11.0,12.0,0.9,13.0,0.1\n",
			"here>x 1000000ns, x>here 1000000ns, x>y 5000000ns, y>x 5000000ns", ""},
	})
}

func TestOneDumpOfBabeld(t *testing.T) {
	checkReadings(t, []reading{
		{"hellos that arrive", Log, "my-id x\nadd neighbour 1 address y if wlan0 reach ff00 txcost 512\n", "y>x 500000000ppb, x>y", "the loss towards it is unknown"},
	})
}
