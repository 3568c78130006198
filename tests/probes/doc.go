// Package probes tests the search on small programs whose outcome on Linux is known. It must find each bug,
// and pass each corrected program. The tests go through the command line; the flag -measure makes them
// use many fresh seeds.
//
// It can't be below package host, whose own locks never yield.
package probes
