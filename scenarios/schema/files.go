package schema

import (
	"encoding/base64"
	"sync"

	"github.com/klauspost/compress/zstd"
)

// Pack returns data compressed by zstd, in base64: the form of an embedded file.
func Pack(data []byte) string {
	return base64.StdEncoding.EncodeToString(packer().EncodeAll(data, nil))
}

// packer is made once, since its tables take longer to make than most files to pack.
var packer = sync.OnceValue(func() *zstd.Encoder {
	w, err := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1))
	if err != nil {
		panic(err) // only a bad option fails
	}
	return w
})

// Embed stores a file that the scenario names inside the scenario.
func (s *Scenario) Embed(name string, data []byte) {
	if s.Files == nil {
		s.Files = map[string]string{}
	}
	s.Files[name] = Pack(data)
}

func (k ContactPlan) File() string { return k.Path }

func (k LinkFile) File() string { return k.Path }

// FromFile is implemented by kinds of latency and size that are read from a file.
type FromFile interface{ SampleFile() string }

func (k EmpiricalLatency) SampleFile() string { return k.File }
func (k ProfileLatency) SampleFile() string   { return k.File }
func (k EmpiricalSize) SampleFile() string    { return k.File }
