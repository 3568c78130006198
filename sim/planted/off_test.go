//go:build !planted

package planted

// Without the tag, Bug is a constant. This line does not compile if it is not.
const _ = Bug
