// Package programtest tests external programs by running scenarios. In package program, these tests
// would make Go compile most of the packages above it again.
package programtest
