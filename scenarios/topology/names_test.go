package topology_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/scenariotest"
)

const networkFile = "[topology]\nkind = \"file\"\npath = \"net.csv\"\n"

func TestLinksAsPrinted(t *testing.T) {
	t.Parallel()
	fault := "[[fault]]\nkind = \"link_down\"\nlinks = \"camp–dairy\"\nat = \"1s\"\n"
	m := scenariotest.Mesh(t, networkFile+fault, "net.csv", "source,target\ncamp,dairy\ncamp,east-ridge\ncamp,x–y\n")
	for text, want := range map[string]string{
		"camp–dairy":      "camp->dairy dairy->camp",
		"camp – dairy":    "camp->dairy dairy->camp",
		"camp→dairy":      "camp->dairy",
		"east-ridge–camp": "east-ridge->camp camp->east-ridge",
		"x–y–camp":        "x–y->camp camp->x–y",
		"x–y-camp":        "x–y->camp camp->x–y",
	} {
		ends, problem := m.ResolveLink(text)
		var got []string
		for _, e := range ends {
			got = append(got, m.LinkName(m.Link(e.From, e.To)))
		}
		assert.Equal(t, want, strings.Join(got, " "), problem)
	}
}

func TestNamesKeepJoiners(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"👩\u200d🚒", "☎\ufe0f", "خانه\u200cها", "🏴\U000E0067\U000E0062\U000E0073\U000E0063\U000E0074\U000E007F"} {
		m := scenariotest.Mesh(t, networkFile, "net.csv", "source,target\nz\u200d,"+name+"\n")
		assert.ElementsMatch(t, []string{"z", name}, m.IDs())
	}
}
