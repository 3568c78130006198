package fragment

import "slices"

// Awaited holds the messages of which no segment has arrived, by what the events of their segments
// say about them. A request and a reply can have the same name; the older one is then assumed to
// arrive first.
type Awaited[Name, Message comparable] map[Name]namesakes[Message]

// namesakes are the messages with one name. Nearly always there is only one, which needs no allocation.
type namesakes[Message any] struct {
	oldest Message
	others []Message
}

// Add records a message that was offered to a session.
func (a Awaited[Name, Message]) Add(name Name, m Message) {
	all, found := a[name]
	if found {
		all.others = append(all.others, m)
	} else {
		all.oldest = m
	}
	a[name] = all
}

// Arrive removes and returns the message of a segment, if it is still awaited.
func (a Awaited[Name, Message]) Arrive(name Name) (m Message, ok bool) {
	all, ok := a[name]
	if len(all.others) > 0 {
		a[name] = namesakes[Message]{all.others[0], all.others[1:]}
	} else {
		delete(a, name)
	}
	return all.oldest, ok
}

// Remove forgets a message, if it is present.
func (a Awaited[Name, Message]) Remove(name Name, m Message) {
	switch all, found := a[name]; {
	case !found:
	case all.oldest == m:
		a.Arrive(name)
	default:
		all.others = slices.DeleteFunc(all.others, func(other Message) bool { return other == m })
		a[name] = all
	}
}
