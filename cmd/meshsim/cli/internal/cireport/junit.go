package cireport

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/internal/outfile"
)

// A JUnit report, as CI systems read it. There is no standard; these elements and
// attributes are those that Jenkins, GitLab and the actions of GitHub have in common.
// GitLab tells test cases apart by classname and name.
type junitReport struct {
	XMLName  xml.Name     `xml:"testsuites"`
	Name     string       `xml:"name,attr"`
	Tests    int          `xml:"tests,attr"`
	Failures int          `xml:"failures,attr"`
	Errors   int          `xml:"errors,attr"`
	Time     string       `xml:"time,attr"`
	Suites   []junitSuite `xml:"testsuite"`
}

// junitSuite is one scenario.
type junitSuite struct {
	Name     string `xml:"name,attr"`
	File     string `xml:"file,attr"`
	Tests    int    `xml:"tests,attr"`
	Failures int    `xml:"failures,attr"`
	Errors   int    `xml:"errors,attr"`
	Time     string `xml:"time,attr"`
	Cases    []Case `xml:"testcase"`
}

// Case is an expectation, or something else that a scenario is tested for. WriteJUnit
// sets ClassName, Time and Output.
type Case struct {
	Name      string   `xml:"name,attr"`
	ClassName string   `xml:"classname,attr"`
	File      string   `xml:"file,attr"`
	Line      int      `xml:"line,attr,omitempty"`
	Time      string   `xml:"time,attr"`
	Failure   *Problem `xml:"failure"`
	Error     *Problem `xml:"error"`
	Skipped   *Skip    `xml:"skipped"`
	Output    string   `xml:"system-out,omitempty"`
}

// The test cases that stand for a whole scenario.
const (
	ValidCase    = "the scenario is valid"
	finishedCase = "the command finishes"
)

// Skip says why a case was not decided.
type Skip struct {
	Message string `xml:"message,attr"`
}

// Problem says why a case did not pass.
type Problem struct {
	Type    string `xml:"type,attr"`
	Message string `xml:"message,attr"`
	Text    string `xml:",chardata"`
}

// WriteJUnit writes the report on the scenarios of one command.
func WriteJUnit(path, command string, all []Outcome) error {
	report := junitReport{Name: "meshsim " + command}
	var total time.Duration
	uses := map[[2]string]int{}
	for _, o := range all {
		suite := junitSuite{Name: o.File, File: o.fromProjectRoot(o.File), Time: seconds(o.Took), Cases: o.testCases()}
		suite.Tests = len(suite.Cases)
		for i := range suite.Cases {
			c := &suite.Cases[i]
			c.ClassName, c.Time = className(suite.File), "0.000"
			c.File, c.Line = o.place(c.File, c.Line)
			c.Name = uniqueName(uses, c.ClassName, c.Name)
			if i == 0 { // a run is not timed by expectation
				c.Time = suite.Time
				for _, w := range o.Warnings { // GitLab shows these only if the case fails
					c.Output += w.Problem().String() + "\n"
				}
				for _, note := range o.Notes {
					c.Output += "note: " + note + "\n"
				}
			}
			if c.Failure != nil {
				suite.Failures++
			}
			if c.Error != nil {
				suite.Errors++
			}
		}
		report.Tests, report.Failures, report.Errors = report.Tests+suite.Tests, report.Failures+suite.Failures, report.Errors+suite.Errors
		report.Suites = append(report.Suites, suite)
		total += o.Took
	}
	report.Time = seconds(total)
	text, err := xml.MarshalIndent(report, "", "  ")
	if err != nil {
		return err
	}
	return outfile.Write(path, append([]byte(xml.Header), append(text, '\n')...))
}

// testCases returns the cases of a scenario. Unless it passed, at least one of them has a
// failure or an error.
func (o *Outcome) testCases() []Case {
	cases := slices.Clone(o.Cases)
	failed := slices.ContainsFunc(cases, func(c Case) bool { return c.Failure != nil })
	if o.Passed || failed && len(o.Errors) == 0 && !o.Interrupted {
		return cases
	}
	c := Case{Name: finishedCase, Error: &Problem{o.Verdict, o.reason(), o.reason()}}
	if len(o.Errors) > 0 {
		first := o.Errors[0]
		c.Error.Message, c.Error.Text = first.String(), o.Errors.Error()
		if first.Line > 0 || first.Key != "" { // a mistake in the scenario
			c.Name, c.File, c.Line = ValidCase, first.File, first.Line
		}
	}
	return append(cases, c)
}

// className turns the path of a scenario into a name such as scenarios.wan.detour. Jenkins takes
// what precedes the last dot for the package, and the rest for the class.
func className(file string) string {
	var parts []string
	for part := range strings.SplitSeq(strings.TrimSuffix(file, ".toml"), "/") {
		if strings.Trim(part, ".") != "" {
			parts = append(parts, strings.ReplaceAll(part, ".", "_"))
		}
	}
	return cmp.Or(strings.Join(parts, "."), "meshsim")
}

// uniqueName numbers a name that its class already has, because GitLab keeps only one such case.
func uniqueName(uses map[[2]string]int, class, name string) string {
	key := [2]string{class, name}
	if uses[key]++; uses[key] > 1 {
		return uniqueName(uses, class, fmt.Sprintf("%s (%d)", name, uses[key]))
	}
	return name
}

func seconds(d time.Duration) string { return fmt.Sprintf("%.3f", d.Seconds()) }
