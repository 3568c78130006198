// Package failfile names and writes failure files, so that commands which share a folder lose none.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Every change happens under the folder's lock, and looks at the folder only once it has the lock.
// That lock may not work, so a free name is also claimed atomically, and the loser takes the next one.
// The latest failure gets the usual name, since scripts expect it there. The same failure of another
// scenario file moves aside, with its companions: its HTML report and the runs that oracles derived from it.
package failfile
