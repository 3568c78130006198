package scenarios_test

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

func TestSpellingsGiveTheSameRun(t *testing.T) {
	t.Parallel()
	editor := compiledSchema(t, schema.JSONSchemaAllSpellings())
	choice := regexp.MustCompile(`«(.*?)\|(.*?)»`) // «typed|clean»
	for _, text := range []string{`
topology = { kind = "«Ring|ring»", nodes = 3 }
link = { latency = "«5 ms|5ms»", bandwidth = "«100Mb/s|100Mbit/s»", loss = «0|"0%"», queue = «"100 packets"|100» }
routing = { strategy = "«Link-State|link_state»" }
traffic = [{ rate = "«10/sec|10/s»", size = «"1500 bytes"|1500» }]
expect = [{ at_end = "'0.005 seconds' + 0 == 5000000 and '50 percent' + 0 == 0.5 and traffic.delivery_ratio > '0.0'" }]
`, `
topology = { kind = "line", nodes = 2 }
link = { latency = { «Uniform|uniform» = ["1ms", "«1 min|60s»"] }, bandwidth = "«Unlimited|unlimited»" }
fault = [{ kind = "«LINK-DOWN|link_down»", at = «0.0|"0s"», links = ["n0-n1"] }]
`, `
topology = { kind = "line", nodes = 2 }
radio = { preset = "«LONG-FAST|long_fast»", power = "«+20 dbm|20dBm»" }
`} {
		typedText := choice.ReplaceAllString(text, "$1")
		assert.NoError(t, editorsView(t, editor, typedText))
		typed, clean := scenariotest.MustParse(t, typedText), scenariotest.MustParse(t, choice.ReplaceAllString(text, "$2"))
		assert.Equal(t, string(clean.TOML()), string(typed.TOML()))
		result := scenariotest.Run(t, typed, scenarios.Options{})
		assert.True(t, result.OK)
		assert.Equal(t, scenariotest.Run(t, clean, scenarios.Options{}).Digest, result.Digest)
	}
}

func TestEditorsRefuseWhatScenariosRefuse(t *testing.T) {
	t.Parallel()
	editor := compiledSchema(t, schema.JSONSchemaAllSpellings())
	for text, want := range map[string]string{
		"[link]\nloss = 1":                    `write "1%" or "100%"`,
		"[link]\nlatency = -5":                "has no unit",
		"[radio]\npower = 0":                  "has no unit",
		"[routing]\nstrategy = 'Link-States'": "is not known",
	} {
		_, err := scenariotest.Parse(scenariotest.Line("2") + text)
		assert.ErrorContains(t, err, want)
		assert.Error(t, editorsView(t, editor, scenariotest.Line("2")+text), text)
	}
}

func TestQuantityWithoutQuotes(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"drain = 60s": `"60s"`, "drain = 1 min # long\n": `"1 min"`, "# a = 1s\nlink = { mtu = 9, loss = 1.5% }\n": `"1.5%"`,
	} {
		_, err := scenariotest.Parse(text)
		assert.ErrorContains(t, err, "needs quotes: write "+want)
	}
}
