package cli

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/scenarios/run"
)

// meshviewerFields are the standard fields of a node in meshviewer.json that don't affect a simulation.
var meshviewerFields = strings.Fields(`addresses autoupdater clients clients_other clients_owe clients_owe24 clients_owe5
	clients_wifi24 clients_wifi5 contact custom_fields domain firmware firstseen gateway gateway6 gateway_nexthop gateway_tq
	is_gateway is_online lastseen loadavg memory_usage model nproc owner rootfs_usage site_code uptime vpn`)

// meshviewerField returns the standard field that a warning calls unknown, or "".
func meshviewerField(w run.Notice) string {
	rest, isUnknown := strings.CutSuffix(w.Kind, ":unknown_for_nodes")
	isUnknown = isUnknown && ending(w.File) == ".json"
	if field := rest[strings.LastIndex(rest, ":")+1:]; isUnknown && slices.Contains(meshviewerFields, field) {
		return field
	}
	return ""
}

// foldMeshviewerFields prints one line for the warnings about standard fields, and returns the others.
// Any other attribute keeps its line, since it may be a misspelling.
func (a *app) foldMeshviewerFields(all []run.Notice) (others []run.Notice) {
	const minFields, examples = 4, 3 // other JSON may have an owner or a model too
	var fields []string
	for _, w := range all {
		if field := meshviewerField(w); field != "" {
			fields = append(fields, field)
		} else {
			others = append(others, w)
		}
	}
	if len(fields) < minFields {
		return all
	}
	line := all[slices.IndexFunc(all, func(w run.Notice) bool { return meshviewerField(w) != "" })]
	line.Text = fmt.Sprintf("ignored %d standard node attributes of meshviewer: %s, … (-v lists them, with their names for allow_warnings)",
		len(fields), strings.Join(fields[:examples], ", "))
	a.stderrLine("%s", line.Problem())
	return others
}
