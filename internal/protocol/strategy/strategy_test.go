package strategy_test

import (
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios/schema"
)

func TestScenariosAcceptEveryStrategy(t *testing.T) {
	var names []string
	for _, s := range strategy.All() {
		names = append(names, s.Name)
	}
	field, _ := reflect.TypeFor[schema.Routing]().FieldByName("Strategy")
	require.Equal(t, names, strings.Fields(field.Tag.Get("enum")))
}

func TestManualListsEveryStrategy(t *testing.T) {
	table := "| strategy | a node |\n|---|---|\n"
	for _, s := range strategy.All() {
		table += fmt.Sprintf("| `%s` | %s |\n", s.Name, s.Doc)
	}
	page, err := os.ReadFile("../../../docs/scenarios/write-a-scenario.md")
	require.NoError(t, err)
	require.True(t, strings.Contains(string(page), table+"\n"), "docs/scenarios/write-a-scenario.md must contain:\n%s", table)
}

func TestList(t *testing.T) {
	require.Equal(t, "flood, gossip and managed_flood", strategy.List(func(s strategy.Strategy) bool { return s.Floods }))
	require.Equal(t, "direct", strategy.List(func(s strategy.Strategy) bool { return s.OneHop }))
}
