//go:build !planted

package bugs

// Without the tag, Bug is a constant. This line does not compile if it is not.
const _ = Bug
