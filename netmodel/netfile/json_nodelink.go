package netfile

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/diagnostic"
)

var (
	nodeLists = []string{"nodes", "vertices"}
	linkLists = []string{"links", "edges"}
	idNames   = []string{"id", "node_id", "name", "label", "key"}
)

func isNodeLink(top jsonValue) bool {
	return top.get(nodeLists...).in != nil || top.get(linkLists...).in != nil
}

// nodeLink reads a list of nodes and one of links, as most programs write them. Links
// make the nodes that the list lacks, as in meshnet-lab.
func (r *jsonReader) nodeLink(top jsonValue) {
	nodes, links := top.get(nodeLists...), top.get(linkLists...)
	r.directed(top)
	for _, name := range slices.Concat(nodeLists, linkLists) {
		if top.count(name) > 1 {
			r.b.stop(top.line(), "has %s twice; allowed: once", name)
			return
		}
	}
	r.b.network.Edges = "links"
	if top.get("links").in == nil {
		r.b.network.Edges = "edges"
	}
	isNetJSON := top.get("type").scalar() == "NetworkGraph"
	if isNetJSON {
		r.netJSON(top, nodes)
	}
	seen := map[string]bool{}
	r.list("nodes", nodes, func(v jsonValue) {
		if !seen[v.parsed.Raw] { // olsrd2 can repeat a prefix
			r.node(v)
		}
		if isNetJSON && v.get("id").in != nil {
			seen[v.parsed.Raw] = true
		}
	})
	r.b.counted, r.b.listed, r.b.implied = true, nodes.in != nil, true
	r.list(r.b.network.Edges, links, r.link)
	if r.b.endNames == [2]string{"a", "b"} && nodes.in != nil {
		r.b.implied = false // a slip: the shape of this project names all nodes
	}
}

// netJSON notes what the costs mean, and which addresses belong to one node.
func (r *jsonReader) netJSON(top, nodes jsonValue) {
	metric, _ := top.get("metric").scalar().(string)
	protocol, _ := top.get("protocol").scalar().(string)
	if protocol == "olsrv1" { // olsrd doesn't name its default metric
		metric = cmp.Or(metric, "etx")
	}
	if strings.HasPrefix(strings.ToLower(metric), "etx") && r.b.rules.Assume.renamed("cost") == "cost" {
		r.renamed = map[string]string{"cost": "etx"}
	}
	r.b.babelCosts = strings.HasPrefix(strings.ToLower(protocol), "babel") || strings.EqualFold(metric, "babel")
	aliases := map[string]string{}
	for _, node := range nodes.items() {
		id := node.get("id").parsed.String()
		for _, address := range node.get("local_addresses").items() {
			aliases[strings.Clone(address.parsed.String())] = strings.Clone(id)
		}
	}
	for _, node := range nodes.items() {
		delete(aliases, node.get("id").parsed.String())
	}
	r.b.network.Aliases = aliases
}

// networkGraphs returns the graphs in a NetworkCollection of NetJSON, which may be nested, and may hold other objects too.
func networkGraphs(v jsonValue) (graphs []jsonValue) {
	if v.get("type").scalar() != "NetworkCollection" {
		return nil
	}
	for _, item := range v.get("collection").items() {
		if item.get("type").scalar() == "NetworkGraph" {
			graphs = append(graphs, item)
		}
		graphs = append(graphs, networkGraphs(item)...)
	}
	return graphs
}

func hasNetworkGraphs(top jsonValue) bool { return len(networkGraphs(top)) > 0 }

// collection reads the first graph that has links. olsrd2 prints a graph for each address family, even an unused one.
func (r *jsonReader) collection(top jsonValue) {
	graphs := networkGraphs(top)
	linked := slices.DeleteFunc(slices.Clone(graphs), func(graph jsonValue) bool { return !graph.get("links").parsed.Get("0").Exists() })
	if len(linked) > 0 {
		graphs = linked
	}
	r.nodeLink(graphs[0])
	if len(linked) > 1 {
		r.b.furtherGraph(linked[1].line())
	}
}

// isLinkList recognises a list of links with nothing around it, as pandas writes a table.
func isLinkList(top jsonValue) bool {
	for _, first := range top.items() {
		var names []string
		for name := range first.members() {
			names = append(names, name)
		}
		_, named := endsIn(names)
		return named || first.is('[')
	}
	return false
}

func (r *jsonReader) linkList(top jsonValue) {
	r.b.network.Edges, r.b.implied, r.b.records = "links", true, true
	r.pairsRecords = true
	r.list("links", top, r.link)
}

// directed reads the key of that name. Without it, opposite records may be the two directions of one link.
func (r *jsonReader) directed(top jsonValue) {
	switch v := top.get("directed"); v.scalar() {
	case nil:
		multigraph := top.get("multigraph").scalar()
		r.pairsRecords = multigraph != Bare("true") && multigraph != Bare("1")
	case Bare("false"), Bare("0"):
	case Bare("true"), Bare("1"):
		r.b.directed = true
	default:
		r.b.leaveOut(attribute{"directed", v.scalar(), v.line()}, "is not a boolean; allowed: true false")
	}
}

// list reads the objects of a list.
func (r *jsonReader) list(key string, list jsonValue, each func(jsonValue)) {
	if list.in == nil || list.scalar() == nil && !list.is('[') && !list.is('{') {
		return
	}
	if !list.is('[') {
		r.b.problem(list.line(), "", nil, "%s is not a list; allowed: a list of objects", key)
		return
	}
	for i, item := range list.items() {
		r.b.at = place{key, i}
		if each(item); r.b.full {
			return
		}
	}
	r.b.at = place{}
}

// node reads an entry of a list of nodes: an object, or its name alone.
func (r *jsonReader) node(v jsonValue) {
	if !v.is('{') {
		r.b.node(attribute{"id", v.text(), v.line()}, nil)
		return
	}
	id := attribute{"id", nil, v.line()}
	for _, name := range idNames {
		if named := v.get(name); named.text() != nil {
			id = attribute{name, named.text(), named.line()}
			break
		}
	}
	if id.value == nil {
		if v.get("id").is('{') {
			r.b.problem(v.line(), "id", nil, "is not a string or a number; allowed: a node id")
			return
		}
		id.value = Bare(strings.TrimSuffix(strings.TrimPrefix(r.b.at.key(""), r.b.at.list+"["), "]"))
		r.b.note(diagnostic.Diagnostic{Mistake: "no_id", Line: v.line(), Message: "has no id; using its index in the list"})
	}
	if v.get("is_online").scalar() == Bare("true") {
		r.online[id.value] = true
	}
	isNetJSON := r.b.network.Aliases != nil
	isMeshviewer := v.get("is_online").scalar() != nil
	wasRead := func(a attribute) bool {
		isAliasList := a.name == "local_addresses" && isNetJSON
		isOnlineFlag := a.name == "is_online" && r.online[id.value]
		isStatistic := isMeshviewer && slices.Contains(meshviewerFields, a.name) && r.b.meanings.find(ofNode, a.name).key == unknown
		return isAliasList || isOnlineFlag || isStatistic
	}
	r.b.node(id, slices.DeleteFunc(r.attributes(v, nil, false), wasRead))
}

// meshviewerFields are the standard fields of a node in meshviewer.json that don't affect a simulation.
var meshviewerFields = strings.Fields(`addresses autoupdater clients clients_other clients_owe clients_owe24 clients_owe5
	clients_wifi24 clients_wifi5 contact custom_fields domain firmware firstseen gateway gateway6 gateway_nexthop gateway_tq
	is_gateway lastseen loadavg memory_usage model nproc owner rootfs_usage site_code uptime vpn`)

// nested are members whose own members describe the node or link too.
var nested = []string{"data", "location", "position", "properties", "attributes", "nodeinfo", "coordinates", "geo"}

// attributes are the members of an object.
func (r *jsonReader) attributes(v jsonValue, all []attribute, within bool) []attribute {
	for name, member := range v.members() {
		switch {
		case member.is('{') && slices.Contains(nested, name):
			all = r.attributes(member, all, true)
		case member.is('{') && r.b.rules.Assume.namesStatus(name):
			all = append(all, attribute{name, statusValue(member), member.line()})
		case member.is('{'):
			all = append(all, attribute{name, nil, member.line()})
		case member.text() != nil:
			if i := indexOf(all, name); i >= 0 {
				if !within && all[i].value != member.text() {
					r.b.noteTwice("given_twice", attribute{name, member.scalar(), member.line()})
				}
				continue
			}
			all = append(all, attribute{name, member.text(), member.line()})
		}
	}
	return all
}

// link reads an entry of a list of links: an object, or a list of its ends.
func (r *jsonReader) link(v jsonValue) {
	ends, ok := r.ends(v)
	if !ok {
		return
	}
	attributes := slices.DeleteFunc(r.attributes(v, nil, false), func(a attribute) bool { return a.name == ends[0].name || a.name == ends[1].name })
	for i, a := range attributes {
		attributes[i].name = cmp.Or(r.renamed[a.name], a.name)
	}
	for i, item := range v.items() { // what follows the ends, as networkx lists edges
		if i >= 2 && item.is('{') {
			attributes = r.attributes(item, attributes, false)
		} else if i >= 2 {
			attributes = append(attributes, attribute{"weight", item.scalar(), item.line()})
		}
	}
	if r.online[ends[0].value] && r.online[ends[1].value] {
		r.fillUnreported(attributes)
	}
	if v.get("endpoints").is('[') { // a cable, whose ends have no order
		r.b.edge(ends[0], ends[1], v.line(), asGraph, attributes)
		return
	}
	r.record(ends, v.line(), attributes, false)
}

// fillUnreported replaces meshviewer's TQ of 0 for an end that sent no report. batman-adv measures
// a TQ by echoes, so a positive value at the other end proves that both directions work.
func (r *jsonReader) fillUnreported(all []attribute) {
	unreported, reported := -1, -1
	for i, a := range all {
		if a.name != "source_tq" && a.name != "target_tq" {
			continue
		}
		text, _ := a.text()
		if tq, err := strconv.ParseFloat(text, 64); err == nil && tq == 0 {
			unreported = i
		} else if tq > 0 {
			reported = i
		}
	}
	if unreported >= 0 && reported >= 0 {
		all[unreported].value = all[reported].value
		r.b.note(diagnostic.Diagnostic{Mistake: "one_sided_tq", Line: all[unreported].line, Message: "only one end reports this link's TQ; using it for both directions"})
	}
}

// statusValue returns a status, which may be written as {"value": "disabled", "label": …}.
func statusValue(status jsonValue) any {
	if status.is('{') {
		return status.get("value").scalar()
	}
	return status.scalar()
}

// withStatus adds a link's status to its attributes, for the readers that don't pass on all members.
func withStatus(link jsonValue, attributes []attribute) []attribute {
	if status := link.get("status"); statusValue(status) != nil {
		return append(attributes, attribute{"status", statusValue(status), status.line()})
	}
	return attributes
}

// ends finds the ends of a link by any of the pairs of names, or as endpoints.
func (r *jsonReader) ends(v jsonValue) (ends [2]attribute, ok bool) {
	var names []string
	if v.is('[') {
		for i, end := range v.items() {
			if i < 2 {
				ends[i] = r.end(r.b.endNames[i], end)
				ok = i == 1
			}
		}
		if ok {
			return ends, true
		}
	}
	for name := range v.members() {
		names = append(names, name)
	}
	if at, found := endsIn(names); found {
		if r.b.edges.count == 0 { // what the first link calls them is told
			r.b.endNames = [2]string{names[at[0]], names[at[1]]}
		}
		for k, i := range at {
			ends[k] = r.end(names[i], v.get(names[i]))
		}
		return ends, true
	}
	if points := v.get("endpoints"); points.is('[') {
		return r.ends(points)
	}
	missing := "source"
	for i, name := range r.b.endNames {
		if slices.Contains(names, name) {
			missing = r.b.endNames[1-i]
		}
	}
	r.b.problem(v.line(), missing, nil, "is missing from the link; allowed: source and target, a and b, or from and to")
	return ends, false
}

// end is one end of a link. d3 puts the node itself there.
func (r *jsonReader) end(name string, v jsonValue) attribute {
	line := v.line()
	if v.is('{') {
		v = v.get(append([]string{"node"}, idNames...)...)
	}
	value := v.text()
	if id := r.b.network.Aliases[v.parsed.Str]; id != "" {
		value = id
	}
	if value == Bare("true") || value == Bare("false") {
		value = nil
	}
	return attribute{name, value, line}
}
