// Package guest is the machine of a node that has a command. It runs in the command's own process, answers the
// simulator on two pipes, and starts each further incarnation with execve.
//
// No package of this module imports it. The overlay copies it and its imports into the standard library, where package net
// imports it, so none of them may import net. Its initializer runs only if the simulator has started the binary.
package guest
