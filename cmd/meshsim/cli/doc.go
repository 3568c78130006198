// Package cli is the command line of meshsim: one file a command, with its flags and what
// it prints. The work is done by the packages that it calls. To add a command, write its
// file and add it to root.go; help and completion follow.
//
//	root.go, usage.go   the commands, global flags, environment variables, errors of usage
//	exit.go             exit statuses and how errors are reported
//	interrupt.go        Ctrl-C and SIGTERM
//	print*.go           text for people that several commands share
//	recorded_run.go     the run that a scenario, a .fail.toml or a trace stands for
package cli
