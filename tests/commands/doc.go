// Package commands tests nodes with the key command from end to end. The tests need binaries that .ci/hosts builds.
package commands
