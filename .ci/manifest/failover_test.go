package manifest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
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

// checkFailoverJob runs the action on the failover starter of a healthy map, and then on broken versions of it.
func checkFailoverJob(t *testing.T, links, lastDetour, tooFewHops string) {
	r := newRunner(t)
	steps := r.action()
	must(t, os.MkdirAll("scenarios", 0o777))
	write(t, "scenarios/backup.csv", links)
	succeed(t, meshsim+" scenario new scenarios/single.toml --network scenarios/backup.csv --example failover")
	r.values["inputs.binary"] = meshsim
	scenario := contents(t, "scenarios/single.toml")
	with := func(key, value string) string {
		return regexp.MustCompile(`(?m)^`+key+` = \S+`).ReplaceAllString(scenario, key+" = "+value)
	}
	job := func(scenario, links string, passes bool, parts ...string) {
		t.Helper()
		write(t, "scenarios/single.toml", scenario)
		write(t, "scenarios/backup.csv", links)
		r.job(steps, passes)
		expect(t, "the log", r.log, parts...)
	}
	job(scenario, links, true, "single-failures.html")
	job(with("routing.dead_interval", `"90s"`), links, false, "did not pass")
	job(with("routing.max_hops", tooFewHops), links, false, "did not pass")
	job(scenario, strings.Replace(links, lastDetour, "", 1), false, "did not pass")
}

func TestFailoverJob(t *testing.T) {
	const detour = "clinic,office,12,0.5,10\n"
	checkFailoverJob(t, printed(t, "networks/test-failover.md", "# backup.csv")+detour, detour, "3")
}

// The map has 44 nodes, and 64 links that lose 0.1 to 2 % of their packets.
func TestFailoverJobOnALargeMap(t *testing.T) {
	if os.Getenv("LARGE_MAP") == "" {
		t.Skip("takes minutes; set LARGE_MAP=1")
	}
	checkFailoverJob(t, contents(t, "testdata/valley.csv"), "fell1,fell2,2,0.2,50\n", "12")
}
