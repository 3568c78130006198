// Package cireport writes the results of a command in the formats that CI systems read: JUnit
// XML, GitLab Code Quality reports and GitHub Actions annotations.
//
// Start at Outcome. Every format shows a problem for each Outcome that did not pass.
package cireport
