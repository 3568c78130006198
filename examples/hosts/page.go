package main

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"math/big"
	"time"

	"meshsim/host"
)

// serverName is the node that serves the page.
const serverName = "n0"

// page has 99 kB. Nodes may share it, because none of them changes it.
var page = bytes.Repeat([]byte("0123456789abcdefghijklmnopqrstuvw"), 3000)

// poll fetches the page again and again, and reports the number of errors and the time since
// the last success.
func poll(h *host.Host, fetch func(context.Context) ([]byte, error)) error {
	failures, lastPage := 0.0, time.Now()
	for {
		h.Report("idle_seconds", time.Since(lastPage).Seconds())
		h.Report("errors", failures)
		time.Sleep(time.Second)
		ctx, cancel := context.WithTimeout(context.Background(), 4*time.Second)
		body, err := fetch(ctx)
		cancel()
		switch {
		case err != nil:
			failures++
			h.Logger().Warn("fetch failed", "err", err)
		case !bytes.Equal(body, page):
			return fmt.Errorf("received %d bytes that differ from the page", len(body))
		default:
			lastPage = time.Now()
		}
	}
}

// newTLSConfig returns a configuration for both the server and its clients. Every node derives
// the same self-signed certificate, so no key has to be distributed.
func newTLSConfig(protocol string) (*tls.Config, error) {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1),
		DNSNames:     []string{serverName},
		NotAfter:     time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC),
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return nil, err
	}
	certificate, err := x509.ParseCertificate(der)
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	roots.AddCert(certificate)
	return &tls.Config{
		Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}},
		RootCAs:      roots,
		ServerName:   serverName,
		NextProtos:   []string{protocol},
	}, nil
}
