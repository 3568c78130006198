package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const sample = ".ci/mutations/testdata/sample"

// sampleMutations returns the root of the module, and the mutations of the sample that build.
func sampleMutations(t *testing.T) (string, []*mutation) {
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	all, err := mutationsOf(root, []string{sample})
	if err != nil {
		t.Fatal(err)
	}
	return root, slices.DeleteFunc(all, func(m *mutation) bool { return !m.builds() })
}

// TestKinds builds all mutations into one program, and checks what some of each kind do to its output.
func TestKinds(t *testing.T) {
	root, all := sampleMutations(t)
	b := &benchmark{root: root, dir: t.TempDir(), workers: 1}
	program, err := b.build("./"+sample+"/print", all)
	if err != nil {
		t.Fatal(err)
	}
	output := func(number int) string {
		c := exec.Command(program)
		c.Env = append(os.Environ(), fmt.Sprint("MUTATION=", number))
		text, err := c.Output()
		if err != nil {
			t.Fatal(err)
		}
		return strings.TrimSpace(string(text))
	}
	if got, want := output(0), "{7 0} 6 true [4s] 15"; got != want {
		t.Fatalf("without a mutation: got %q, want %q", got, want)
	}
	for _, c := range []struct{ kind, old, new, want string }{
		{negated, "kind == Start", "!(kind == Start)", "{1 3} 6 true [4s] 15"},
		{movedByOne, "now >= n.deadline", "now > n.deadline", "{7 0} 6 false [4s] 15"},
		{leftOut, "a++", "", "{7 0} 6 true [4s] 10"},
		{swapped, "a++ b *= a", "b *= a; a++", "{7 0} 6 true [4s] 10"},
		{wrongVariable, "a", "b", "{7 0} 6 true [4s] 25"},
		{restartLeftOut, "n.replacePeer()", "", "{1 3} 6 true [4s] 15"},
		{restartLeftOut, "n.peer = &peer{id: 7}", "", "{1 3} 6 true [4s] 15"},
		{restartState, "7", "zero id", "{0 0} 6 true [4s] 15"},
		{restartState, "n.peer = &peer{id: 7}", "keep n.peer.tries", "{7 3} 6 true [4s] 15"},
		{restartState, "n.replacePeer()", "reset n.timer; n.replacePeer()", "{7 0} 1 true [4s] 15"},
		{timerLeftOut, "n.Wake(n.delay, n.timer)", "", "{7 0} 6 true [] 15"},
		{timerLeftOut, "n.timer++", "", "{7 0} 5 true [4s] 15"},
		{timerLeftOut, "n.deadline = clock.Never", "", "{7 0} 6 false [4s] 15"},
		{wrongDelay, "n.delay", "2 * (n.delay)", "{7 0} 6 true [8s] 15"},
		{wrongDelay, "n.delay", "(n.delay) / 2", "{7 0} 6 true [2s] 15"},
	} {
		i := slices.IndexFunc(all, func(m *mutation) bool { return m.kind == c.kind && oneLine(m.old) == c.old && m.new == c.new })
		if i < 0 {
			t.Errorf("%s: no mutation `%s` → `%s`", c.kind, c.old, c.new)
		} else if got := output(i + 1); got != c.want {
			t.Errorf("%s: `%s` → `%s`: got %q, want %q", c.kind, c.old, c.new, got, c.want)
		}
	}
}

// A kind with many sites must not crowd out the others, and no mutation may be lost or drawn twice
// between batches.
func TestKindsAreEquallyLikely(t *testing.T) {
	_, few := sampleMutations(t)
	var all []*mutation
	for kind, n := range map[string]int{negated: 200, wrongVariable: 1000} {
		for range n {
			m := *few[0]
			m.kind = kind
			all = append(all, &m)
		}
	}
	slices.SortFunc(all, func(a, b *mutation) int { return strings.Compare(a.kind, b.kind) })
	p := newPool(all, rand.New(rand.NewPCG(1, 2)))
	seen, rare := map[*mutation]bool{}, 0
	for batch := p.batch(); len(batch) > 0; batch = p.batch() {
		for _, m := range p.order(batch, func(*mutation) bool { return true }) {
			if seen[m] {
				t.Fatal("a mutation is drawn twice")
			}
			if seen[m] = true; len(seen) <= 256 && m.kind == negated {
				rare++
			}
		}
	}
	if len(seen) != len(all) || rare < 128-32 || rare > 128+32 { // four standard errors
		t.Errorf("drew %d of %d mutations, and %d of the first 256 are of the rare kind", len(seen), len(all), rare)
	}
}
