// Package guesttest tests package guest through the pipes of a real command. A test binary must not initialize that package.
package guesttest
