package assemble

// Note is a warning about custom code or hosts.
type Note struct {
	Kind string // the same in all runs with this problem
	Text string
}

// Notes returns the texts of KeyedNotes.
func (b *Builder) Notes() []string { return textsOf(b.KeyedNotes()) }

// HostNotes returns the texts of KeyedHostNotes.
func (b *Builder) HostNotes() []string { return textsOf(b.KeyedHostNotes()) }

// OwnershipNotes returns the texts of KeyedOwnershipNotes.
func (b *Builder) OwnershipNotes() []string { return textsOf(b.KeyedOwnershipNotes()) }

func textsOf(notes []Note) (texts []string) {
	for _, note := range notes {
		texts = append(texts, note.Text)
	}
	return texts
}
