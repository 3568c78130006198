package fragment

import "slices"

// Awaited holds the messages of which no segment has arrived, by what the events of their segments
// say about them. A request and a reply can have the same name; the older one is then assumed to
// arrive first.
type Awaited[Name, Message comparable] map[Name][]Message

// Add records a message that was offered to a session.
func (a Awaited[Name, Message]) Add(name Name, m Message) { a[name] = append(a[name], m) }

// Arrive removes and returns the message of a segment, if it is still awaited.
func (a Awaited[Name, Message]) Arrive(name Name) (m Message, ok bool) {
	messages, ok := a[name]
	if ok {
		m = messages[0]
		a.Remove(name, m)
	}
	return m, ok
}

// Remove forgets a message, if it is present.
func (a Awaited[Name, Message]) Remove(name Name, m Message) {
	if rest := slices.DeleteFunc(a[name], func(other Message) bool { return other == m }); len(rest) > 0 {
		a[name] = rest
	} else {
		delete(a, name)
	}
}
