package manifest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

// printed returns the code block of a guide that has some text in it.
func printed(t *testing.T, guide, text string) string {
	t.Helper()
	page := contents(t, filepath.Join(root, "docs", guide))
	for _, block := range regexp.MustCompile("(?s)```\\w*\n(.*?)```").FindAllStringSubmatch(page, -1) {
		if strings.Contains(block[1], text) {
			return block[1]
		}
	}
	t.Fatalf("%s has no code block with %q", guide, text)
	return ""
}

// checkFailoverJob runs the CI guide's job on a healthy map, and then on broken versions of it.
func checkFailoverJob(t *testing.T, links, lastDetour, tooFewHops string) {
	var w struct {
		Jobs map[string]struct{ Steps []step }
	}
	must(t, yaml.Unmarshal([]byte(printed(t, "howto-ci.md", "  failover:")), &w))
	scenario := printed(t, "howto-failover.md", "# single.toml")
	r := newRunner(t)
	job := func(scenario, links string, passes bool, parts ...string) {
		t.Helper()
		must(t, os.RemoveAll(r.temp))
		must(t, os.Mkdir(r.temp, 0o777))
		write(t, "single.toml", scenario)
		write(t, "backup.csv", links)
		r.job(w.Jobs["failover"].Steps, passes)
		expect(t, "the log", r.log, parts...)
	}
	job(scenario, links, true, "/links/report.html", "/nodes/report.html")
	job(strings.Replace(scenario, `dead_interval = "3s"`, `dead_interval = "6s"`, 1), links, false, "single: failed")
	job(strings.Replace(scenario, "max_hops = 32", "max_hops = "+tooFewHops, 1), links, false, "single: failed")
	job(scenario, strings.Replace(links, lastDetour, "", 1), false, "single: failed", "These points cut traffic off")
}

func TestFailoverJob(t *testing.T) {
	const detour = "clinic,office,12,0.5,10\n"
	checkFailoverJob(t, printed(t, "howto-failover.md", "# backup.csv")+detour, detour, "3")
}

// The map has 44 nodes, and 64 links that lose 0.1 to 2 % of their packets.
func TestFailoverJobOnALargeMap(t *testing.T) {
	if os.Getenv("LARGE_MAP") == "" {
		t.Skip("takes minutes; set LARGE_MAP=1")
	}
	checkFailoverJob(t, contents(t, "testdata/valley.csv"), "fell1,fell2,2,0.2,50\n", "12")
}
