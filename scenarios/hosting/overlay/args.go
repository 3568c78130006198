package overlay

import (
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// buildTag selects the files that use the overlay's additions to the standard library.
const buildTag = "meshsim_host"

var verbs = []string{"run", "test", "build", "install", "vet", "env"}

// valueFlags are the go command's build flags whose value may be a separate argument.
var valueFlags = strings.Fields(`C asmflags buildmode compiler covermode coverpkg exec gccgoflags
	gcflags installsuffix ldflags mod modfile o overlay p pgo pkgdir tags toolexec`)

var errSecondOverlay = errors.New("-overlay can't be used: the go command takes only one overlay, and simulated hosts need theirs")

// A commandLine holds the arguments of the go command.
type commandLine struct {
	verb string
	dir  string   // the value of -C
	tags *string  // the value of -tags; nil if the flag is absent
	asm  []string // the -asmflags with their values
	rest []string // all other arguments

	operands []string // the end of rest, after the flags
}

func parseArgs(args []string) (commandLine, error) {
	allowed := strings.Join(verbs, " ")
	if len(args) == 0 {
		return commandLine{}, fmt.Errorf("the go command's subcommand is missing; allowed: %s", allowed)
	}
	if !slices.Contains(verbs, args[0]) {
		return commandLine{}, fmt.Errorf("go %q can't be run with the overlay; allowed: %s", args[0], allowed)
	}
	line := commandLine{verb: args[0]}
	for args = args[1:]; len(args) > 0; {
		name, value, hasValue := cutFlag(args[0])
		// Only go test accepts its own flags after a package, up to -args.
		if args[0] == "--" || name == "args" || name == "" && line.verb != "test" {
			break
		}
		n := 1
		if !hasValue && slices.Contains(valueFlags, name) {
			if len(args) < 2 {
				return commandLine{}, fmt.Errorf("%s needs a value", args[0])
			}
			n, value = 2, args[1]
		}
		switch name {
		case "overlay":
			return commandLine{}, errSecondOverlay
		case "C":
			line.dir = value
		case "tags":
			line.tags = &value
		case "asmflags":
			line.asm = append(line.asm, args[:n]...)
		default:
			line.rest = append(line.rest, args[:n]...)
		}
		args = args[n:]
	}
	line.rest, line.operands = append(line.rest, args...), args
	return line, nil
}

// cutFlag splits -name=value or --name=value. The name is empty if arg is not a flag.
func cutFlag(arg string) (name, value string, hasValue bool) {
	flag, ok := strings.CutPrefix(arg, "-")
	if !ok {
		return "", "", false
	}
	return strings.Cut(strings.TrimPrefix(flag, "-"), "=")
}

// inherit takes the tags from GOFLAGS, unless the command line overrides them. The go
// command would ignore them, because withOverlay always passes -tags.
func (line *commandLine) inherit(goflags string) error {
	overridden := line.tags != nil
	for _, word := range splitFlags(goflags) {
		switch name, value, _ := cutFlag(word); {
		case name == "overlay" && value != "" && filepath.Base(value) != indexName: // printEnv may have set ours
			return fmt.Errorf("GOFLAGS: %w", errSecondOverlay)
		case name == "tags" && !overridden:
			line.tags = &value
		}
	}
	return nil
}

// splitFlags splits the value of GOFLAGS as the go command does.
func splitFlags(goflags string) (words []string) {
	for _, word := range regexp.MustCompile(`"([^"]*)"|'([^']*)'|(\S+)`).FindAllStringSubmatch(goflags, -1) {
		words = append(words, word[1]+word[2]+word[3])
	}
	return words
}

// withOverlay returns the arguments with the overlay's index and build tag added.
func (line commandLine) withOverlay(index string) []string {
	args := []string{line.verb}
	if line.dir != "" {
		args = append(args, "-C", line.dir) // must be the first flag
	}
	// A package gets only the last -asmflags that covers it, so the user's must precede ours.
	return slices.Concat(args, line.asm, line.overlayFlags(index), line.rest)
}

func (line commandLine) overlayFlags(index string) []string {
	return []string{"-overlay=" + index, assemblerFlag, line.tagsFlag()}
}

func (line commandLine) tagsFlag() string {
	var tags []string
	if line.tags != nil { // separated by commas or, in the old syntax, by spaces
		tags = strings.FieldsFunc(*line.tags, func(r rune) bool { return strings.ContainsRune(`, '"`, r) })
	}
	if !slices.Contains(tags, buildTag) {
		tags = append(tags, buildTag)
	}
	return "-tags=" + strings.Join(tags, ",")
}
