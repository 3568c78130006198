package outfile

import "os"

// Renaming describes a file that made room for an output.
type Renaming struct{ From, To string }

// Rename moves a file out of the way of an output. Under Guard, it notes that for TakeRenamed.
func Rename(from, to string) error {
	if err := Check(to); err != nil {
		return err
	}
	if err := os.Rename(from, to); err != nil {
		return err
	}
	inputs.Lock()
	defer inputs.Unlock()
	if inputs.guards > 0 {
		inputs.renamed = append(inputs.renamed, Renaming{from, to})
	}
	return nil
}

// TakeRenamed returns what Rename has done since the last call, so that the command can tell its user.
func TakeRenamed() []Renaming {
	inputs.Lock()
	defer inputs.Unlock()
	renamed := inputs.renamed
	inputs.renamed = nil
	return renamed
}
