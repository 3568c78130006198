// Package shard splits a campaign between machines that know nothing of each other.
package shard
