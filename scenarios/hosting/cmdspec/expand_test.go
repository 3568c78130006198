package cmdspec

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var scope = Scope{
	IDs: []string{"a", "b", "c", "client"}, Servers: []int{0, 1, 2}, Self: 1, N: 7,
	Linked: func(from, to int) bool { return to > from },
	IP:     func(node int) string { return fmt.Sprint("10.0.0.", node+1) },
}

var expansions = map[string]string{
	"{id} {ip} {index} {n} {ip:client}":     "b 10.0.0.2 1 7 10.0.0.4",
	"{servers} {peers} {peers( )}":          "a,b,c a,c a c",
	"{peers:{id}=http://{ip}:80}/{id}":      "a=http://10.0.0.1:80,c=http://10.0.0.3:80/b",
	`[{peers(, ):{"i":{index}}}]`:           `[{"i":0}, {"i":2}]`,
	`{{peers:"{id}":1}}`:                    `{"a":1,"c":1}`,
	"{neighbours} {neighbours( ):{ip}}":     "c 10.0.0.3",
	"${neighbours} {{neighbours}}":          "$c {c}",
	"{peers():\npeer {ip}}{peers(;): {id}}": "\npeer 10.0.0.1\npeer 10.0.0.3 a; c",
	"{{}id} {peers:{{}x}}":                  "{id} {x},{x}",
}

func TestPlaceholders(t *testing.T) {
	for template, want := range expansions {
		got, err := scope.Text(template)
		require.NoError(t, err, template)
		assert.Equal(t, want, got)
	}
	args, err := scope.Args([]string{"", "{peers...:-join={id}}", "{peers( )}"})
	require.NoError(t, err)
	assert.Equal(t, []string{"", "-join=a", "-join=c", "a c"}, args)
}

func TestOtherBracesStayText(t *testing.T) {
	texts := []string{
		`{"id":{}}`, "a { id: 1 }", "{ip: x}", "{port:80}", "${HOME}", "{{.ID}}{{end}}", "x{2,3}", "{peers: []}", "{f(x): 1}", "{ip:", "}{",
	}
	got, err := scope.Args(texts)
	require.NoError(t, err)
	assert.Equal(t, texts, got)
}

func TestBadPlaceholders(t *testing.T) {
	for want, templates := range map[string][]string{
		"unknown placeholder": {"{ipp}", "{IP}", "{ipp:a}", "{peer:{ip}}", "{id:a}", "{ip:}", "{ip:a", "{n...}", "{peers:{idd}}"},
		"{neighbours:TEXT}":   {"{neighbors}", "{neighbors:{ip}}", "{peer(): {ip}}"},
		"is not a node":       {"{ip:z}"},
		"closing brace":       {"{peers:{ip}"},
		"inside another":      {"{peers:{servers}}"},
		"whole argument":      {"x{peers...}", "{args}"},
		"is too long":         {"{servers:" + strings.Repeat("x", maxText/2) + "}"},
	} {
		for _, template := range templates {
			_, err := scope.Args([]string{template})
			assert.ErrorContains(t, err, want, "%.20s", template)
		}
	}
}

// No text makes the parser panic, and any text can be escaped.
func FuzzPlaceholders(f *testing.F) {
	for template := range expansions {
		f.Add(template)
	}
	f.Fuzz(func(t *testing.T, text string) {
		_, _ = scope.Args([]string{text})
		got, err := scope.Text(strings.ReplaceAll(text, "{", literalBrace))
		require.NoError(t, err)
		require.Equal(t, text, got)
	})
}

func TestAmbiguousList(t *testing.T) {
	for template, want := range map[string]string{
		"{peers:\n  - {ip}}": "peers", "{neighbours: {id}}": "neighbours",
		"{peers():\n  - {ip}}": "", "{peers: [{peers:{ip}}]}": "", "{peers: []} {ip}": "", "{{}peers: {ip}}": "",
	} {
		assert.Equal(t, want, AmbiguousList(template), template)
	}
}
