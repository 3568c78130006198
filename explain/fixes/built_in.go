package fixes

import "meshsim/internal/usercode"

func init() { usercode.MarkBuiltIn(new(past)) }
