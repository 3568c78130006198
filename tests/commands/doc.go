// Package commands tests nodes with the key command from end to end, with binaries that .ci/hosts builds.
// It also tests, for each kind of user's code, what meshsim says about a recorded run after that code has changed.
package commands
