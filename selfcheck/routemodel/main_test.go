//go:build full

package routemodel

import (
	"os"
	"testing"

	"meshsim/tests/testsize"
)

func TestMain(m *testing.M) { testsize.Main(m, os.LookupEnv) }
