package campaign_test

import (
	"os"
	"testing"

	"meshsim/tests/testsize"
)

func TestMain(m *testing.M) {
	if os.Getenv("MESHSIM_NODE") != "" {
		playProgram(os.Args[1])
		return
	}
	testsize.Main(m, os.LookupEnv)
}
