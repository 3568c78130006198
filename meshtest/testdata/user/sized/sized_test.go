package sized

import (
	"os"
	"testing"

	"pgregory.net/rapid"

	"meshsim/tests/testsize"
)

func TestMain(m *testing.M) { testsize.Main(m, os.LookupEnv) }

func TestSized(t *testing.T) { rapid.Check(t, func(t *rapid.T) { rapid.Int().Draw(t, "number") }) }
