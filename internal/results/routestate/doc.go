// Package routestate tells sinks what the expectations of a run found out about the convergence of its routes.
package routestate
