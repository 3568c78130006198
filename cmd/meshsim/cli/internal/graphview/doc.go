// Package graphview presents the measures of a graph for "meshsim topology": as text, as a JSON
// document or as a picture. It also prepares layouts and positions for reports and exports.
package graphview
