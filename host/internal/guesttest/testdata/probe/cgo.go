package main

// static int one(void) { return 1; }
import "C"

func init() { probes["cgo"] = func() { C.one() } }
