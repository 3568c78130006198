package schema

import (
	"strconv"
	"strings"
)

// Limits of nesting. The TOML reader is recursive, and no scenario needs more.
const (
	maxDepth     = 32      // nested arrays and inline tables
	maxKeyParts  = 32      // parts of a dotted key
	maxLines     = 1 << 20 // key paths whose lines are kept
	maxPartBytes = 1 << 10 // bytes of one part of a key
)

// lineIndex maps full key paths such as fault[0].groups[1] to line numbers, from 1. The
// TOML reader reports lines for syntax errors only.
type lineIndex map[string]int

// indexLines scans a TOML text. It is lenient, since the TOML reader checks the syntax;
// up to the first syntax error both see the same keys. If the text is nested too deeply
// to be parsed safely, it returns a message and its line.
func indexLines(text string) (lines lineIndex, line int, problem string) {
	s := &lineScanner{text: text, line: 1, index: lineIndex{}, tables: map[string]int{}}
	prefix := ""
	for s.problem == "" {
		s.skip(" \t\r\n")
		switch {
		case s.pos >= len(s.text):
			return s.index, 0, ""
		case s.text[s.pos] == '[':
			prefix = s.header()
		default:
			s.pair(prefix, 0)
		}
	}
	return s.index, s.line, s.problem
}

type lineScanner struct {
	text    string
	pos     int
	line    int
	index   lineIndex
	tables  map[string]int // number of entries so far in each array of tables
	problem string
}

// skip skips the given white space, and comments.
func (s *lineScanner) skip(space string) {
	for s.pos < len(s.text) {
		switch c := s.text[s.pos]; {
		case c == '#':
			s.until("\n")
		case strings.IndexByte(space, c) < 0:
			return
		default:
			s.advance()
		}
	}
}

func (s *lineScanner) advance() {
	if s.text[s.pos] == '\n' {
		s.line++
	}
	s.pos++
}

// until advances to the first of the given bytes, or to the end.
func (s *lineScanner) until(stops string) {
	if i := strings.IndexAny(s.text[s.pos:], stops); i >= 0 {
		s.pos += i
	} else {
		s.pos = len(s.text)
	}
}

func (s *lineScanner) at(prefix string) bool { return strings.HasPrefix(s.text[s.pos:], prefix) }

func (s *lineScanner) record(path string, line int) {
	if _, known := s.index[path]; !known && len(s.index) < maxLines {
		s.index[path] = line
	}
}

// header reads [table] or [[table]] and returns the table's path.
func (s *lineScanner) header() string {
	line := s.line
	s.pos++
	array := s.at("[")
	if array {
		s.pos++
	}
	parts := s.key()
	path := ""
	for i, part := range parts {
		path = JoinKey(path, part)
		if array && i == len(parts)-1 {
			s.record(path, line)
			s.tables[path]++
		}
		if n := s.tables[path]; n > 0 {
			path = ElementPath(path, n-1)
		}
		s.record(path, line)
	}
	s.until("\n")
	return path
}

// pair reads key = value.
func (s *lineScanner) pair(prefix string, depth int) {
	start, line := s.pos, s.line
	for _, part := range s.key() {
		prefix = JoinKey(prefix, part)
		s.record(prefix, line)
	}
	s.skip(" \t")
	if s.at("=") {
		s.pos++
		s.skip(" \t")
		s.value(prefix, depth)
	}
	if s.pos == start && s.pos < len(s.text) { // not TOML; the reader will report it
		s.advance()
	}
}

// key reads a dotted key.
func (s *lineScanner) key() (parts []string) {
	for s.pos < len(s.text) {
		s.skip(" \t")
		start := s.pos
		switch {
		case s.at(`"`), s.at("'"):
			s.str()
			parts = append(parts, unquoteKey(s.text[start:s.pos]))
		default:
			for s.pos < len(s.text) && isBare(s.text[s.pos]) {
				s.pos++
			}
			parts = append(parts, s.text[start:s.pos])
		}
		if s.pos-start > maxPartBytes {
			s.problem = "key is longer than " + strconv.Itoa(maxPartBytes) + " bytes"
		}
		if len(parts) > maxKeyParts {
			s.problem = "key has more than " + strconv.Itoa(maxKeyParts) + " parts"
		}
		s.skip(" \t")
		if !s.at(".") || s.problem != "" {
			return parts
		}
		s.pos++
	}
	return parts
}

// value skips a value and records the keys inside it.
func (s *lineScanner) value(path string, depth int) {
	if depth > maxDepth {
		s.problem = "value is nested deeper than " + strconv.Itoa(maxDepth) + " levels"
		return
	}
	switch {
	case s.at("["):
		s.list(path, depth)
	case s.at("{"):
		s.inline(path, depth)
	case s.at("'''") && strings.HasPrefix(path, "files."):
		s.embeddedFile(path)
	case s.at(`"`), s.at("'"):
		s.str()
	default:
		s.until(",]}#\n")
	}
}

// embeddedFile skips a multi-line literal string. If it is a plain file, it records its first line as element 0 of the key.
func (s *lineScanner) embeddedFile(path string) {
	start, line := s.pos+len("'''"), s.line
	s.str()
	text := s.text[start:s.pos]
	if strings.HasPrefix(text, "\n") || strings.HasPrefix(text, "\r\n") { // TOML drops this line break
		line++
	}
	if IsPlainFile(text) {
		s.record(ElementPath(path, 0), line)
	}
}

func (s *lineScanner) list(path string, depth int) {
	line := s.line
	s.pos++
	for i := 0; s.problem == ""; i++ {
		s.skip(" \t\r\n,")
		if s.pos >= len(s.text) || s.at("]") || s.at("}") {
			break
		}
		element := ElementPath(path, i)
		if s.line != line { // otherwise the line of the list is enough
			s.record(element, s.line)
		}
		s.value(element, depth+1)
	}
	if s.at("]") {
		s.pos++
	}
}

func (s *lineScanner) inline(path string, depth int) {
	s.pos++
	for s.problem == "" {
		s.skip(" \t\r\n,")
		if s.pos >= len(s.text) || s.at("}") || s.at("]") {
			break
		}
		s.pair(path, depth+1)
	}
	if s.at("}") {
		s.pos++
	}
}

// str skips a string in any of TOML's four forms.
func (s *lineScanner) str() {
	quote := s.text[s.pos : s.pos+1]
	if long := strings.Repeat(quote, 3); s.at(long) {
		s.long(long)
		return
	}
	s.pos++
	for s.pos < len(s.text) && !s.at(quote) && !s.at("\n") {
		if s.at(`\`) && quote == `"` {
			s.pos++
		}
		s.pos++
	}
	s.pos = min(s.pos, len(s.text))
	if s.at(quote) {
		s.pos++
	}
}

// long skips a multi-line string. Up to two quotes may precede the closing three.
func (s *lineScanner) long(quotes string) {
	s.pos += 3
	for s.pos < len(s.text) && !s.at(quotes) {
		if s.at(`\`) && quotes[0] == '"' && s.pos+1 < len(s.text) {
			s.pos++
		}
		s.advance()
	}
	for range 5 {
		if s.at(quotes[:1]) {
			s.pos++
		}
	}
}

func isBare(c byte) bool {
	return c == '_' || c == '-' || '0' <= c && c <= '9' || 'a' <= c|0x20 && c|0x20 <= 'z'
}

// unquoteKey returns the text of a quoted key.
func unquoteKey(quoted string) string {
	if strings.HasPrefix(quoted, `"`) && strings.Contains(quoted, `\`) {
		if key, ok := ParseTOMLValue(quoted).(string); ok {
			return key
		}
	}
	return strings.Trim(quoted, `"'`)
}

// JoinKey appends a key to a path, quoted where TOML needs it.
func JoinKey(path, key string) string {
	if key == "" || strings.IndexFunc(key, func(r rune) bool { return r > 127 || !isBare(byte(r)) }) >= 0 {
		key = Quote(key)
	}
	if path == "" {
		return key
	}
	return path + "." + key
}

func ElementPath(path string, i int) string { return path + "[" + strconv.Itoa(i) + "]" }

// CutElement is the inverse of ElementPath: for the list node, it splits node[2].start into 2 and start.
func CutElement(path, list string) (i int, key string, ok bool) {
	rest, isInList := strings.CutPrefix(path, list+"[")
	index, key, _ := strings.Cut(rest, "]")
	i, err := strconv.Atoi(index)
	if !isInList || err != nil {
		return 0, "", false
	}
	return i, strings.TrimPrefix(key, "."), true
}

// parentPath removes the last key or index from a path; the parent of a top-level key is
// "".
func parentPath(path string) string {
	if i := strings.LastIndexAny(path, ".["); i >= 0 {
		return path[:i]
	}
	return ""
}
