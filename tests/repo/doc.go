// Package repo has only tests. They check the repository itself: the order of its folders, the determinism of
// the run path, the sizes of files, and the documentation.
package repo
