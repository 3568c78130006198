// Package outfile writes files that appear complete or not at all. It writes to
// PATH.partial, and renames that to PATH when it is complete. If the process is killed,
// PATH.partial remains. It creates missing folders, and while a Guard is held it refuses to
// replace the inputs of the command. Code that must look at a folder before it writes there holds its Lock.
package outfile
