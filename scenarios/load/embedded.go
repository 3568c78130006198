package load

import (
	"encoding/base64"
	"io"
	"strings"

	"github.com/klauspost/compress/zstd"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// maxEmbeddedBytes bounds the total unpacked size of a scenario's embedded files.
const maxEmbeddedBytes = 256 << 20

// checkEmbeddedSize reports embedded files that are too large together. It counts unpacked
// bytes, since the sizes in zstd's headers are optional, and stops at the limit.
func checkEmbeddedSize(s *schema.Scenario, r *schema.Report) {
	if len(s.Files) <= maxEmbeddedBytes/topology.MaxTableBytes {
		return // each file has its own limit
	}
	unpacker, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(topology.MaxWindowBytes))
	if err != nil {
		panic(err) // only a bad option fails
	}
	defer unpacker.Close()
	var total int64
	for _, packed := range s.Files {
		// Damage is reported where the file is read.
		if unpacker.Reset(base64.NewDecoder(base64.StdEncoding, strings.NewReader(packed))) == nil {
			n, _ := io.CopyN(io.Discard, unpacker, maxEmbeddedBytes+1-total)
			total += n
		}
		if total > maxEmbeddedBytes {
			r.Add("files", nil, "the embedded files are too large; allowed: %d MiB in total, uncompressed", maxEmbeddedBytes>>20)
			return
		}
	}
}
