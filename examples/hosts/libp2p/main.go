// Command libp2p is meshsim with go-libp2p and gossipsub as nodes:
//
//	meshsim go run . run tcp.toml
//	meshsim go run . run quic.toml
package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"log/slog"
	"os"
	"time"

	"github.com/libp2p/go-libp2p"
	pubsub "github.com/libp2p/go-libp2p-pubsub"
	"github.com/libp2p/go-libp2p/core/crypto"
	"github.com/libp2p/go-libp2p/core/peer"

	"examples/hosts/internal/contacts"
	"meshsim/cmd/meshsim/cli"
	"meshsim/host"
	"meshsim/scenarios"
)

func main() {
	options := scenarios.Options{Hosts: host.Programs{"gossipsub": gossip}, Processes: scenarios.SeparateProcesses}
	os.Exit(cli.MainWith(options))
}

func keyOf(name string) crypto.PrivKey {
	seed := sha256.Sum256([]byte(name))
	key, _, _ := crypto.GenerateEd25519Key(bytes.NewReader(seed[:])) // fails only if the reader does
	return key
}

// gossip connects to the next two nodes of a ring, and publishes its name every two seconds.
func gossip(h *host.Host) error {
	var p struct {
		Transport   string // the end of a multiaddress
		ConnectOnce bool   // a mistake: it doesn't restore lost connections
	}
	if err := h.Params.Decode(&p); err != nil {
		return err
	}
	address := func(name string) string { return fmt.Sprintf("/ip4/%s%s", h.Addr(name), p.Transport) }
	node, err := libp2p.New(libp2p.Identity(keyOf(h.Name)), libp2p.ListenAddrStrings(address(h.Name)))
	if err != nil {
		return err
	}
	ctx := context.Background()
	quiet := slog.New(slog.DiscardHandler) // a line for every RPC would bury the others
	router, err := pubsub.NewGossipSub(ctx, node, pubsub.WithLogger(h.Logger()), pubsub.WithRPCLogger(quiet))
	if err != nil {
		return err
	}
	topic, err := router.Join("names")
	if err != nil {
		return err
	}
	subscription, err := topic.Subscribe()
	if err != nil {
		return err
	}
	for _, name := range []string{contacts.Next(h, 1), contacts.Next(h, 2)} {
		id, err := peer.IDFromPrivateKey(keyOf(name))
		if err != nil {
			return err
		}
		info, err := peer.AddrInfoFromString(address(name) + "/p2p/" + id.String())
		if err != nil {
			return err
		}
		go func() {
			for node.Connect(ctx, *info) != nil || !p.ConnectOnce {
				time.Sleep(3 * time.Second)
			}
		}()
	}
	go func() {
		for range time.Tick(2 * time.Second) {
			if err := topic.Publish(ctx, []byte(h.Name)); err != nil {
				h.Failf("publish: %v", err)
			}
		}
	}()
	for peers := contacts.Watch(h); ; {
		message, err := subscription.Next(ctx)
		if err != nil {
			return err
		}
		peers.Heard(string(message.Data))
	}
}
