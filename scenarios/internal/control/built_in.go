package control

import "meshsim/internal/core/usercode"

func init() { usercode.MarkBuiltIn(new(past)) }
