// Command etcd is meshsim with the members of an embedded etcd as nodes:
//
//	meshsim go run . run etcd.toml
package main

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/url"
	"os"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"examples/hosts/internal/contacts"
	"meshsim/cmd/meshsim/cli"
	"meshsim/host"
	"meshsim/scenarios"
)

func main() {
	options := scenarios.Options{Hosts: host.Programs{"etcd": member}, Processes: scenarios.SeparateProcesses}
	os.Exit(cli.MainWith(options))
}

const clientPort, peerPort = 2379, 2380

// member runs an etcd server, and a client that reads and writes through it.
func member(h *host.Host) error {
	var p struct {
		SnapshotCount uint64 // entries between snapshots; a member that lags by more is sent one
		StaleReads    bool   // a mistake: serializable reads may miss the latest writes
	}
	if err := h.Params.Decode(&p); err != nil {
		return err
	}
	urlOf := func(name string, port int) []url.URL {
		return []url.URL{{Scheme: "http", Host: fmt.Sprintf("%s:%d", h.Addr(name), port)}}
	}
	var cluster []string
	for _, name := range h.Nodes {
		cluster = append(cluster, name+"="+urlOf(name, peerPort)[0].String())
	}
	config := embed.NewConfig()
	config.Name, config.Dir, config.InitialCluster = h.Name, "/data/etcd", strings.Join(cluster, ",")
	config.ListenPeerUrls, config.AdvertisePeerUrls = urlOf(h.Name, peerPort), urlOf(h.Name, peerPort)
	config.ListenClientUrls, config.AdvertiseClientUrls = urlOf(h.Name, clientPort), urlOf(h.Name, clientPort)
	if p.SnapshotCount > 0 {
		config.SnapshotCount, config.SnapshotCatchUpEntries = p.SnapshotCount, p.SnapshotCount
	}
	config.ZapLoggerBuilder = embed.NewZapLoggerBuilder(logger(h))
	succeeded, watched := contacts.Idle(h, "idle", time.Second), contacts.Idle(h, "watch_idle", time.Second)
	server, err := embed.StartEtcd(config)
	if err != nil {
		return err
	}
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{config.AdvertiseClientUrls[0].String()}, Logger: logger(h)})
	if err != nil {
		return err
	}
	go watch(h, client, watched)
	go work(h, client, p.StaleReads, succeeded)
	return <-server.Err()
}

// work adds random operations to the history.
func work(h *host.Host, client *clientv3.Client, stale bool, succeeded func()) {
	var options []clientv3.OpOption
	if stale {
		options = append(options, clientv3.WithSerializable())
	}
	for i := 0; ; i++ {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		key, value := fmt.Sprint("k", rand.N(3)), fmt.Sprintf("%s.%d.%d", h.Name, h.Incarnation, i)
		var err error
		if rand.N(2) == 0 {
			err = put(ctx, h, client, key, value)
		} else {
			err = get(ctx, h, client, key, options)
		}
		if cancel(); err == nil {
			succeeded()
		}
		time.Sleep(rand.N(400 * time.Millisecond))
	}
}

// put leaves a failed write pending, since it may still take effect.
func put(ctx context.Context, h *host.Host, client *clientv3.Client, key, value string) error {
	op := h.Call("put", key, value)
	_, err := client.Put(ctx, key, value)
	if err == nil {
		op.Return(nil)
	}
	return err
}

func get(ctx context.Context, h *host.Host, client *clientv3.Client, key string, options []clientv3.OpOption) error {
	op := h.Call("get", key)
	response, err := client.Get(ctx, key, options...)
	switch {
	case err != nil:
		op.Fail()
	case len(response.Kvs) == 0:
		op.Return(nil)
	default:
		op.Return(string(response.Kvs[0].Value))
	}
	return err
}

// watch follows all changes. Each revision is one put, so the events must have consecutive revisions, and
// each must carry the previous value of its key.
func watch(h *host.Host, client *clientv3.Client, watched func()) {
	revision, values := int64(1), map[string]string{}
	responses := client.Watch(context.Background(), "k", clientv3.WithPrefix(), clientv3.WithRev(revision), clientv3.WithPrevKV())
	for response := range responses {
		if err := response.Err(); err != nil {
			h.Failf("the watch failed: %v", err)
		}
		for _, e := range response.Events {
			key, previous := string(e.Kv.Key), string(e.PrevKv.GetValue())
			if revision++; e.Kv.ModRevision != revision || previous != values[key] {
				h.Failf("the watch got revision %d after %q, want %d after %q", e.Kv.ModRevision, previous, revision, values[key])
			}
			values[key] = string(e.Kv.Value)
			watched()
		}
	}
	h.Failf("the watch ended")
}

// logger passes etcd's messages on to "meshsim logs".
func logger(h *host.Host) *zap.Logger {
	encoder := zapcore.NewConsoleEncoder(zapcore.EncoderConfig{
		MessageKey: "message", LevelKey: "level", EncodeLevel: zapcore.CapitalLevelEncoder,
	})
	writer := slog.NewLogLogger(h.Logger().Handler(), slog.LevelInfo).Writer()
	return zap.New(zapcore.NewCore(encoder, zapcore.AddSync(writer), zap.InfoLevel))
}
