'use strict'

// field moves the nodes of a map to their positions at a step, and lists the links that are up.
function field(run, picture) {
  const {places, unit, up} = run.field, nodes = all('.spots>g', picture), names = all('text.name', picture)
  const index = new Map((run.ends || []).map(([a, b], i) => [Math.min(a, b) * run.nodes + Math.max(a, b), i]))

  const place = (k, i) => [two(places[k - 1], 4 * i) * unit, two(places[k - 1], 4 * i + 2) * unit]

  // trail returns the positions of a node at the steps between two times.
  const trail = (node, from, to) => places.flatMap((_, i) => from < (i + 1) * run.step && (i + 1) * run.step < to ? [place(i + 1, node)] : [])

  function move(k) {
    if (!places) return run.at
    const at = k ? run.at.map((_, i) => place(k, i)) : run.at
    at.forEach(([x, y], i) => {
      for (const part of [nodes[i], names[i]]) part?.setAttribute('transform', `translate(${x - run.at[i][0]} ${y - run.at[i][1]})`)
    })
    return at
  }

  // A link has its ends, whether it is up only from a to b, and its index in run.ends, if any.
  function links(k) {
    const found = new Map()
    for (const text of up.slice(0, k)) {
      for (let i = 0; i < text.length; i += 6) {
        const end = two(text, i + 4)
        if (end >> 1 <= k) continue
        const a = two(text, i), b = two(text, i + 2), key = Math.min(a, b) * run.nodes + Math.max(a, b)
        found.set(key, {a, b, oneWay: end & 1 && !found.has(key), index: index.get(key)})
      }
    }
    return [...found.values()]
  }

  return {move, trail, links: k => up && links(k)}
}

// segments is one path for many links, which is much faster than an element for each.
const segments = (links, at) => links.map(({a, b}) => `M${at[a]}L${at[b]}`).join('')

// arrowheads is a path that points from a to b on each link. Those of radios have their own size,
// and are closer to b, clear of the link's orange middle.
function arrowheads(links, at, radioSize) {
  const size = radioSize || 4, along = radioSize ? .7 : .5
  return links.map(({a, b}) => {
    const [x, y] = at[a], [X, Y] = at[b], length = Math.hypot(X - x, Y - y) || 1, u = size * (X - x) / length, v = size * (Y - y) / length
    return `M${x + (X - x) * along + u} ${y + (Y - y) * along + v}l${-2 * u - v} ${u - 2 * v}l${2 * v} ${-2 * u}z`
  }).join('')
}

// stores shows how many messages each node holds at a step: as the area of a disc, in the
// node's tooltip, and as a number if every node has a name.
function stores(run, picture) {
  const nodes = all('.spots>g', picture), names = all('text.name', picture)
  const tooltips = nodes.map(node => find('title', node).firstChild), titles = tooltips.map(text => text.data)
  const discs = shape('g', {class: 'held'}), inside = find('.spots text', picture), largest = inside ? 22 : nodes.length > 60 ? 9 : 16
  const numbers = (inside || names.length === nodes.length ? nodes : []).map((node, i) => inside
    ? node.appendChild(shape('text', {class: 'count', x: run.at[i][0] + 11, y: run.at[i][1] - 11}))
    : names[i].appendChild(shape('tspan', {class: 'count', dx: 3})))
  const radius = +find('.spots circle', picture)?.getAttribute('r') || 5
  find('.wires', picture).before(discs)
  return (k, at) => {
    const counts = nodes.map((_, i) => k ? two(run.held[k - 1], 3 * i) * 64 + digit(run.held[k - 1], 3 * i + 2) : 0)
    discs.replaceChildren(...counts.flatMap((n, i) => !n ? [] :
      shape('circle', {cx: at[i][0], cy: at[i][1], r: Math.sqrt((radius + 1) ** 2 + (largest ** 2 - radius ** 2) * n / run.peak)})))
    tooltips.forEach((text, i) => { text.data = titles[i].replace(/$/m, k ? ', holds ' + many(counts[i], 'message') : '') })
    numbers.forEach((number, i) => { number.textContent = counts[i] || '' })
  }
}
