// Package outfile writes files that appear complete or not at all. It writes to a staging file, and
// renames that when it is complete. It creates missing folders, and while a Guard is held it refuses to
// replace the inputs of the command. Code that must look at a folder before it writes there holds its Lock.
//
// On a shared file system, a lock may be missing, may not reach other machines, or may block all access
// to the locked file. So a lock is always an empty file, and no two outputs share a staging name.
package outfile
