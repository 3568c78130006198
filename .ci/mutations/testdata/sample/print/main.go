// Command print shows what the sample does.
package main

import "meshsim/.ci/mutations/testdata/sample"

func main() { sample.Print() }
