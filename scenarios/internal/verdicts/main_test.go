package verdicts

import (
	"os"
	"testing"

	"meshsim/internal/testsize"
)

func TestMain(m *testing.M) { testsize.Main(m, os.LookupEnv) }
