
// The kinds of moves, as in journeys.go.
const HOP = 0, DUPLICATE = 1, LOST = 2, STORED = 3, DROPPED = 4, DELIVERED = 5, CANCELLED = 6

// mainPath returns the hops and stays that brought a message to the receivers that it reached.
function mainPath({moves}) {
  const main = new Set()
  for (const delivery of moves.filter(m => m.kind === DELIVERED)) {
    for (let {node, start} = delivery; ;) {
      const stay = moves.findLast(m => m.kind === STORED && m.node === node && m.start <= start && start <= m.end)
      const hop = moves.findLast(m => m.kind === HOP && m.peer === node && m.end <= (stay?.start ?? start))
      if (stay) main.add(stay)
      if (!hop || main.has(hop)) break
      main.add(hop);
      ({node, start} = hop)
    }
  }
  return main
}

// approach returns the point on a hop at a distance from its end. An arrowhead near the end isn't hidden by a node that the hop passes.
function approach([x, y], [X, Y], distance) {
  const fraction = Math.min(1, distance / Math.hypot(X - x, Y - y))
  return [X + (x - X) * fraction, Y + (y - Y) * fraction]
}

// fadeOthers fades the nodes, and their names, that have no part in a journey. Without a journey, it restores them.
function fadeOthers(picture, journey) {
  const involved = journey && new Set([
    journey.origin, ...journey.moves.flatMap(m => m.kind <= LOST ? [m.node, m.peer] : m.node), ...journey.missed.flatMap(m => m.nodes)])
  const nodes = all('.spots>g', picture), names = all('text.name', picture)
  for (const parts of names.length === nodes.length ? [nodes, names] : [nodes]) {
    parts.forEach((part, i) => part.classList.toggle('faded', !!journey && !involved.has(i)))
  }
}

// journeyMarks draws a journey up to a time. at has the nodes' positions now, and trail(node, from, to) those between two times.
function journeyMarks(journey, now, at, radius, trail) {
  const main = mainPath(journey), marks = [], stays = journey.moves.filter(m => m.kind === STORED).length
  const ring = ([cx, cy], name, gap = 4) => shape('circle', {class: name, cx, cy, r: radius + gap})
  const cross = ([x, y], r) => shape('path', {class: 'cross', d: `M${x - r} ${y - r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`})
  if (journey.sent <= now) marks.push(ring(at[journey.origin], 'origin', 7))
  for (const move of journey.moves.filter(m => m.start <= now && m.kind !== CANCELLED)) {
    const [from, to] = move.places || [at[move.node], at[move.peer]], weight = main.has(move) || !main.size && move.kind !== DUPLICATE ? ' main' : ' aside'
    const parts = [shape('title', {}, move.at + ': ' + move.text)]
    if (move.kind <= LOST) {
      const end = move.kind === LOST ? [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2] : to
      parts.push(shape('path', {class: 'line', d: `M${from}L${end}`}))
      parts.push(move.kind === LOST ? cross(end, 3.5)
        : shape('path', {class: 'head', d: arrowheads([{a: 0, b: 1}], [approach(from, to, 2 * radius + 22), to])}))
    } else if (move.kind === STORED) {
      if (move.places && (main.has(move) || !main.size && stays <= 8)) {
        const path = [from, ...trail(move.node, move.start, Math.min(now, move.end)), now < move.end ? at[move.node] : to]
        parts.push(shape('path', {class: 'carried', d: 'M' + path.join('L')}))
      }
      if (now <= move.end || !move.places) parts.push(ring(at[move.node], now <= move.end ? 'holds' : 'held-once'))
    } else {
      parts.push(move.kind === DROPPED ? cross(from, radius + 2) : ring(at[move.node], 'reached'))
    }
    marks[weight === ' main' || move.kind === DELIVERED ? 'push' : 'unshift'](shape('g', {class: ['hop', 'duplicate', 'lost', 'stay', 'dropped', 'delivery'][move.kind] + weight}, ...parts))
  }
  const few = journey.missed.flatMap(miss => miss.nodes).length <= 6 // more labels would hide the map
  for (const miss of now >= journey.end ? journey.missed : []) {
    for (const node of miss.nodes) {
      const [x, y] = at[node], label = few ? [shape('text', {x, y: y > 60 ? y - radius - 10 : y + radius + 24, 'text-anchor': 'middle'}, miss.cause)] : []
      marks.push(shape('g', {class: 'missed'}, shape('title', {}, miss.text), ring(at[node], ''), ...label))
    }
  }
  return marks
}

// journeys shows one message of a run: its steps in a panel, and its copies in the picture, if there is one.
function journeys(run, panel, picture, trail) {
  const layer = picture && find('.journey', picture), radius = picture && +find('.spots circle', picture)?.getAttribute('r') || 5
  const element = (name, ...children) => { const e = document.createElement(name); e.append(...children); return e }
  let journey, items = []

  // choose selects a message by one of its names or a prefix of its id. seek moves the page to a time.
  function choose(name, seek) {
    journey = name && (run.journeys || []).find(j => j.names.includes(name) || j.names.at(-1).startsWith(name))
    panel.hidden = !name
    picture?.classList.toggle('following', !!journey)
    if (picture) fadeOthers(picture, journey)
    panel.classList.toggle('unknown', !journey)
    find('h3', panel).textContent = journey ? journey.title : `This report has no journey of ${name}. To add it, pass its name to --envelope.`
    find('.omitted', panel).textContent = journey?.note || ''
    items = (journey?.moves || []).map(move => {
      const button = element('button', move.at), time = element('span', button)
      button.onclick = () => seek(move.start)
      time.className = 't'
      return element('li', time, ' ' + move.text)
    })
    find('ol', panel).replaceChildren(...items)
    find('ul', panel).replaceChildren(...(journey?.missed || []).map(miss => element('li', miss.text)))
    return journey
  }

  function draw(now, at) {
    items.forEach((item, i) => item.classList.toggle('later', journey.moves[i].start > now))
    const extent = picture?.closest('.by-trust') ? 1.35 * radius : radius // the shapes of trust levels have corners
    layer?.replaceChildren(...journey ? journeyMarks(journey, now, at, extent, trail) : [])
  }

  return {choose, draw}
}
