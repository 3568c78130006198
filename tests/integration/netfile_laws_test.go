package integration

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile"
	"meshsim/sim"
	"meshsim/tests/testsize"
)

// readBack returns the network of a file, or nil if it is refused, and all warnings and errors.
func (f knownFile) readBack(assume ...string) (network hops, messages string) {
	refused := false
	rules := netfile.Rules{
		CheckID: func(string) string { return "" }, Suggest: func(string, []string) string { return "" },
		MaxNodes: 100, MaxLinks: 100, Latency: 1e6, MaxLatency: 1e12, MaxBandwidth: 1e13,
		Report: func(p diagnostic.Diagnostic) bool {
			refused = refused || !p.Warning || p.Refusal != ""
			messages += p.Key + ": " + cmp.Or(p.Refusal, p.Message) + "\n"
			return true
		},
	}
	rules.Assume, _, _ = netfile.ParseAssumptions(assume, nil)
	format, _ := netfile.FormatOf(f.format.extension)
	parsed := netfile.Parse(format, f.String(), rules)
	if refused {
		return nil, messages
	}
	network = hops{}
	for _, l := range parsed.Links {
		network.add(parsed.Nodes[l.From].ID, parsed.Nodes[l.To].ID, l.Latency, l.Loss, l.Bandwidth)
	}
	return network, messages
}

func (h hops) add(from, to string, latencyNS int64, loss sim.Ratio, bitsPerSecond int64) {
	if loss != sim.One {
		lossPercent := 100 * float64(loss) / float64(sim.One)
		h[[2]string{from, to}] = hop{float64(latencyNS) / 1e6, lossPercent, float64(bitsPerSecond) / 1e6}
	}
}

// readingGrade says how well a file is read.
type readingGrade int

const (
	misread     readingGrade = iota
	correctable              // the messages name an option or a key that gives the truth
	correct
)

var (
	adviceToAssume = regexp.MustCompile(`--assume (\w+)=([\w/]+)`)
	adviceToEdit   = regexp.MustCompile(`"directed": false|direction = both`)
)

// grade follows the advice of the messages as a user would, in up to so many steps.
func (f knownFile) grade(steps int, assume ...string) readingGrade {
	network, messages := f.readBack(assume...)
	if network.matches(f.truth) {
		return correct
	}
	if steps == 0 {
		return misread
	}
	for _, option := range optionsIn(messages) {
		if f.grade(steps-1, append(slices.Clip(assume), option)...) != misread {
			return correctable
		}
	}
	f.saysBothWays = adviceToEdit.MatchString(messages)
	if f.saysBothWays && f.grade(steps-1, assume...) != misread {
		return correctable
	}
	return misread
}

// otherUnits are those that a user would put in the place of the unit that a message gives as an example.
var otherUnits = map[string][]string{"s": {"us"}, "bit/s": {"kbit/s"}, "kbit/s": {"Mbit/s"}}

// optionsIn returns the values of --assume that some messages suggest.
func optionsIn(messages string) (options []string) {
	for _, advice := range adviceToAssume.FindAllStringSubmatch(messages, -1) {
		name, value := advice[1], advice[2]
		options = append(options, name+"="+value)
		for _, unit := range otherUnits[value] {
			options = append(options, name+"="+unit)
		}
	}
	return options
}

// guessesPerFile is one for a scale, unit or status, and one for opposite records.
const guessesPerFile = 2

// readingReport is the message of a failure. It reads the file only if it is printed.
type readingReport knownFile

func (r readingReport) String() string {
	network, messages := knownFile(r).readBack()
	return fmt.Sprintf("%s\n%sread as %v", knownFile(r), messages, network)
}

// drawLossPairs draws a few ways to write a loss, and pairs each with all columns of other names.
func drawLossPairs(t *rapid.T, others ...linkColumn) (pairs [][2]linkColumn) {
	for _, first := range rapid.Permutation(lossColumns).Draw(t, "losses")[:2] {
		for _, second := range slices.Concat(lossColumns, others) {
			if first.name != second.name {
				pairs = append(pairs, [2]linkColumn{first, second})
			}
		}
	}
	return pairs
}

// measurement lists the ways to write a latency, or a bandwidth.
type measurement struct {
	stated, doubtful []linkColumn
	revealsOwnUnit   bool // the values of two doubtful columns show which has which unit
}

var (
	measurements = []measurement{
		{latencyColumns, doubtfulLatencyColumns, false}, // 5 beside 5000 may be ms and µs, or s and ms
		{bandwidthColumns, doubtfulBandwidthColumns, true},
	}
	statedLoss = linkColumn{"loss_pct", lossOutOf(100)}
)

// drawPairs pairs each column with one of another name, such that the file has enough facts to find both units.
func (m measurement) drawPairs(t *rapid.T) (pairs [][2]linkColumn) {
	all := slices.Concat(m.stated, m.doubtful)
	for i, first := range all {
		partners := m.stated
		if i < len(m.stated) || m.revealsOwnUnit {
			partners = all
		}
		second := rapid.SampledFrom(partners).Draw(t, "second column")
		if first.name != second.name {
			pairs = append(pairs, [2]linkColumn{first, second})
		}
	}
	return pairs
}

// otherSpellings returns the file with each way to write a latency, a bandwidth and a dead link.
func (f knownFile) otherSpellings() (files []knownFile) {
	for _, m := range measurements {
		for _, c := range slices.Concat(m.stated, m.doubtful) {
			files = append(files, f.with(statedLoss).replacing(m.stated[0], c))
		}
	}
	// Bare rates from a million are bit/s by definition, so a file in kbit/s must have a slower link to be noticed.
	if f.records[0].bandwidthMbps < 1000 {
		files = append(files, f.with(statedLoss).replacing(bandwidthColumns[0], kilobitColumn))
	}
	for _, status := range slices.Concat(statusColumns, doubtfulStatusColumns) {
		files = append(files, f.with(staleLossColumn, status))
	}
	return append(files, f.with(staleLossColumn).replacing(latencyColumns[0], orTimeout(latencyColumns[0])))
}

func TestNetworkFileIsReadCorrectlyOrSaysHowToCorrectIt(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		variants := knownFiles.Draw(t, "network").withBackups()
		for i, format := range linkFormats {
			for k, loss := range lossColumns {
				f := variants[(i+k)%len(variants)].as(format).with(loss).shuffled(t)
				require.NotEqual(t, misread, f.grade(guessesPerFile), "%s", readingReport(f))
			}
		}
		for _, f := range drawKnownFile(t).otherSpellings() {
			f = f.shuffled(t)
			// A column of unknown statuses needs one assumption for up, and another for down.
			require.NotEqual(t, misread, f.grade(guessesPerFile+1), "%s", readingReport(f))
		}
	})
}

// A title may contain the words of a header, and the header may have words that the reader doesn't know.
func TestTitleNeverChangesNetworkFile(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		loss := rapid.SampledFrom(lossColumns).Draw(t, "loss")
		f := knownFiles.Draw(t, "network").as(linkFormats[0]).with(loss).shuffled(t)
		f.endHeaders = rapid.SampledFrom(endHeaders).Draw(t, "ends")
		want, _ := f.readBack()
		for _, title := range rapid.Permutation(tableTitles).Draw(t, "titles")[:4] {
			f.title = title
			network, _ := f.readBack()
			require.Equal(t, want, network, "%s", readingReport(f))
		}
	})
}

// The order doesn't matter even if two columns disagree, as when a quality is a score of the operator's own.
func TestOrderOfNetworkFileNeverMatters(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		network := drawKnownFile(t)
		offset := rapid.SampledFrom([]float64{0, 20}).Draw(t, "disagreement")
		for _, pair := range drawLossPairs(t) {
			other := linkColumn{pair[0].name, func(r linkRecord) string {
				r.lossPercent = min(r.lossPercent+offset, 100)
				return pair[0].cell(r)
			}}
			requireSameInReverse(t, network.with(other, pair[1]).shuffled(t))
		}
		// If two latencies or bandwidths disagree, their order may decide, with a warning. So these columns agree.
		for _, m := range measurements {
			for _, pair := range m.drawPairs(t) {
				requireSameInReverse(t, network.with(statedLoss).replacing(m.stated[0], pair[:]...).shuffled(t))
			}
		}
	})
}

func requireNoHarm(t *rapid.T, before, after knownFile) {
	if grade := after.grade(guessesPerFile); grade != correct {
		require.GreaterOrEqual(t, grade, before.grade(guessesPerFile), "%s", readingReport(after))
	}
}

func requireSameInReverse(t *rapid.T, f knownFile) {
	forwards, _ := f.readBack()
	backwards, _ := f.reversed().readBack()
	require.Equal(t, forwards, backwards, "%s", readingReport(f))
}

func TestColumnThatAgreesNeverHarmsNetworkFile(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		network := drawKnownFile(t)
		for _, pair := range drawLossPairs(t, statusColumns[0], statusColumns[1]) {
			requireNoHarm(t, network.with(pair[0]), network.with(pair[:]...).shuffled(t))
		}
		for _, loss := range lossColumns {
			alone := network.with(loss)
			requireNoHarm(t, alone, alone.replacing(latencyColumns[0], orTimeout(latencyColumns[0])))
		}
		for _, m := range measurements {
			for _, pair := range m.drawPairs(t) {
				alone := network.with(statedLoss).replacing(m.stated[0], pair[0])
				requireNoHarm(t, alone, alone.with(pair[1]).shuffled(t))
			}
		}
	})
}

// A job with --deny-warnings must be able to pass.
func TestNetworkFileWithoutDoubtHasNoWarning(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		network := knownFiles.Draw(t, "network")
		for _, m := range measurements {
			network = network.replacing(m.stated[0], rapid.SampledFrom(m.stated).Draw(t, "column"))
		}
		if rapid.Bool().Draw(t, "has ids") {
			network = network.with(idColumn)
		}
		if !slices.ContainsFunc(network.records, linkRecord.isDead) { // A dead link is worth a warning.
			network = network.with(rapid.SampledFrom(statusColumns).Draw(t, "status"))
		}
		if network.perDirection && network.records[0].medium != "" { // Each end may have its own word for the medium.
			network.records[0].medium = rapid.SampledFrom([]string{"fiber", "wifi", "other"}).Draw(t, "medium")
		}
		for _, format := range linkFormats {
			for _, loss := range lossColumns {
				if !strings.HasSuffix(loss.name, "_pct") {
					continue
				}
				f := network.as(format).with(loss).shuffled(t)
				parsed, messages := f.readBack()
				require.Empty(t, messages, "%s", f)
				require.True(t, parsed.matches(f.truth), "%s", readingReport(f))
			}
		}
	})
}
