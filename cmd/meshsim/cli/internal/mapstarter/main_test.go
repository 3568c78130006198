package mapstarter

import (
	"os"
	"testing"

	"meshsim/internal/testkit/testsize"
)

func TestMain(m *testing.M) { testsize.Main(m, os.LookupEnv) }
