package topology

import (
	"bytes"
	"maps"
	"regexp"
	"slices"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"meshsim/netmodel/netfile"
	"meshsim/scenarios/schema"
)

// MigrateFiles converts to UTF-8 the embedded files whose encoding meshsim guessed before engine 18, so that they keep
// the reading with which they were stored. Later engines embed no such file, because they refuse it.
func MigrateFiles(s *schema.Scenario) {
	s.Files = maps.Clone(s.Files) // a trace's header may share them
	mark := []byte(netfile.ByteOrderMark)
	tables := tableReferences(s)
	for _, name := range schema.SortedKeys(s.Files) {
		var assumed encoding.Encoding
		if i := slices.IndexFunc(tables, func(ref fileReference) bool { return ref.Name == name }); i >= 0 {
			assumed = assumedFor(s, s.NewReport(), tables[i].Key, name).assume.Encoding
		}
		data, _ := ReadFile(s, name) // damage is reported where the file is used
		if _, problem := netfile.Text(data, assumed); problem == nil || problem.IsArchive {
			continue
		}
		if assumed == nil {
			data = bytes.TrimPrefix(data, mark)
			assumed = formerGuess(data)
		}
		converted, _ := assumed.NewDecoder().Bytes(data) // decoders replace what they can't read
		converted = bytes.TrimPrefix(converted, mark)
		s.Embed(name, slices.Concat(mark, converted)) // the mark overrules the assumption
	}
}

var (
	asciiInUTF16BE = regexp.MustCompile(`^\x00[^\x00]\x00[^\x00]`)
	asciiInUTF16LE = regexp.MustCompile(`^[^\x00]\x00[^\x00]\x00`)
	xmlEncoding    = regexp.MustCompile(`^\s*<\?xml[^>]*\sencoding\s*=\s*["']([^"']+)["']`)
)

// formerGuess returns the encoding in which engine 17 read a file that is now refused.
func formerGuess(data []byte) encoding.Encoding {
	switch {
	case bytes.HasPrefix(data, []byte("\xFF\xFE\x00\x00")), bytes.HasPrefix(data, []byte("\x00\x00\xFE\xFF")):
		return utf32.UTF32(utf32.LittleEndian, utf32.ExpectBOM)
	case asciiInUTF16BE.Match(data):
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	case asciiInUTF16LE.Match(data):
		return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	}
	if declared := xmlEncoding.FindSubmatch(data[:min(len(data), 200)]); declared != nil {
		if e, err := htmlindex.Get(string(declared[1])); err == nil && e != unicode.UTF8 {
			return e
		}
	}
	return charmap.Windows1252
}
