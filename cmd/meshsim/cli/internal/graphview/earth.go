package graphview

import (
	"math"

	"meshsim/clock"
	"meshsim/netmodel"
	"meshsim/netmodel/mobility"
	"meshsim/report/draw"
	"meshsim/scenarios"
)

// PlaceOnEarth gives the nodes their latitudes and longitudes at the picture's time, if the field has an origin.
func PlaceOnEarth(p *draw.Picture, mesh *scenarios.Mesh) {
	if mesh.Origin.Kind != netmodel.OnEarth {
		return
	}
	for i, track := range mesh.Tracks {
		x, y := track.At(clock.Time(p.At))
		p.Nodes[i].Place = unproject(mesh.Origin, float64(x), float64(y))
	}
}

// unproject is the inverse of netmodel.Project.
func unproject(origin netmodel.Place, x, y float64) netmodel.Place {
	const radius, radiansPerUnit = 6371e3 * mobility.Metre, math.Pi / 180e7
	sinArc, cosArc := math.Sincos(math.Hypot(x, y) / radius)
	east, north := math.Sincos(math.Atan2(x, y))
	sinLat, cosLat := math.Sincos(float64(origin.Y) * radiansPerUnit)
	across, along := sinArc*east, cosLat*cosArc-sinLat*sinArc*north
	lat := math.Atan2(sinLat*cosArc+cosLat*sinArc*north, math.Hypot(across, along))
	lon := math.Remainder(float64(origin.X)*radiansPerUnit+math.Atan2(across, along), 2*math.Pi)
	return netmodel.Place{Kind: netmodel.OnEarth, X: int64(math.Round(lon / radiansPerUnit)), Y: int64(math.Round(lat / radiansPerUnit))}
}
