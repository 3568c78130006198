const signs = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'
const find = (query, within = document) => within.querySelector(query)
const all = (query, within = document) => [...within.querySelectorAll(query)]
const digit = (text, i) => Math.max(0, signs.indexOf(text[i] || 'A'))
const two = (text, i) => digit(text, i) * 64 + digit(text, i + 1)
const many = (n, noun) => n.toLocaleString('en') + ' ' + noun + (n === 1 ? '' : 's')
const levels = ['', 'probing', 'trusted', 'blocked']

// duration writes an instant as the rest of the page does: from one minute on, in the clock's units.
function duration(s) {
  const seconds = s < 60 ? s : +(s % 60).toFixed(3)
  const parts = [[Math.floor(s / 86400), 'd'], [Math.floor(s / 3600) % 24, 'h'], [Math.floor(s / 60) % 60, 'min'], [seconds, 's']]
  return parts.filter(([n]) => n).flat().join('\u00a0')
}

// parseTime reads a time as meshsim prints it, such as 480s, 8m or 1 h 5 min, in seconds. It returns NaN for other text.
function parseTime(text) {
  const units = {ns: 1e-9, us: 1e-6, µs: 1e-6, ms: 1e-3, s: 1, m: 60, min: 60, h: 3600, d: 86400}
  let sum = 0
  const rest = text.replace(/\s/g, '').replace(/([\d.]+)([a-zµ]+)/g, (_, n, unit) => { sum += n * units[unit]; return '' })
  return rest || !text ? NaN : sum
}

// shape is an element of SVG. Texts never become markup.
function shape(name, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name)
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value)
  element.append(...children)
  return element
}

// components returns, for each node, the set of the nodes that links connect it with.
function components(count, links) {
  const sets = Array.from({length: count}, (_, node) => new Set([node]))
  for (const ends of links) {
    const [small, large] = ends.map(node => sets[node]).sort((a, b) => a.size - b.size)
    if (small !== large) for (const node of small) sets[node] = large.add(node)
  }
  return sets
}

// A run, as it was at the end of a step; step 0 is the whole run.
function view(run, id) {
  const seconds = k => duration(+(k * run.step).toPrecision(12))
  const now = find('#now-' + id), picture = now.parentNode.querySelector('.net')
  const wires = picture && find('.wires', picture), whole = wires && [...wires.childNodes]
  const nodes = picture ? all('.spots>g', picture) : []
  const cells = find('#trust-' + id + ' .cells'), end = cells && [...cells.childNodes]

  const map = run.field && field(run, picture), showStores = picture && run.held && stores(run, picture)
  const wired = new Set((run.wires || []).flatMap(([a, b]) => [a * run.nodes + b, b * run.nodes + a]))
  const isWire = (a, b) => wired.has(a * run.nodes + b) // in a mesh with radios
  const journey = journeys(run, find('#journey-' + id), picture, map?.trail)
  const chooser = find('.chooser', now.parentNode), byTrust = chooser && trustMap(run, picture, chooser)
  let at = run.at // positions of the nodes at the selected step

  // What is down at the end of a step: links, nodes.
  function outages(k, list = run.down) {
    const links = new Set(), dead = new Set()
    for (const [link, node, from, until] of list) if (k && from <= k && k < until) node < 0 ? links.add(link) : dead.add(node)
    return [links, dead]
  }

  // wire draws link i with its traffic in step k. state is a class, or false if the link works.
  function wire(k, i, state) {
    const [[x, y], [X, Y]] = run.ends[i].map(node => at[node]), half = digit(run.lost[i], k - 1) / 126
    const part = (from, to) => ({x1: x + (X - x) * from, y1: y + (Y - y) * from, x2: x + (X - x) * to, y2: y + (Y - y) * to})
    return shape('g', {class: (state || '') + (isWire(...run.ends[i]) ? ' wired' : ''), 'stroke-width': .7 + run.thick * digit(run.carry[i], k - 1) / 63},
      ...run.tips ? [shape('title', {}, run.tips[i])] : [], shape('line', part(0, 1)), shape('line', {class: 'x', ...part(.5 - half, .5 + half)}))
  }

  function drawLinks(k, links, dead) {
    wires.replaceChildren(...run.ends.map(([a, b], i) => wire(k, i, (links.has(i) || dead.has(a) || dead.has(b)) && 'cut')), ...whole.filter(part => part.matches('.arrows')))
  }

  // markFailures highlights the links that faults cut in step k, and the running nodes that this separates from the largest part.
  function markFailures(k) {
    const [down, dead] = outages(k), [failed] = outages(k, run.failed || [])
    const isFailed = ([a, b], i) => failed.has(i) || !down.has(i) && (dead.has(a) || dead.has(b))
    all(':scope>g', wires).forEach((link, i) => link.classList.toggle('failed', isFailed(run.ends[i], i)))
    const before = components(run.nodes, run.ends), after = components(run.nodes, run.ends.filter((ends, i) => !isFailed(ends, i)))
    const largest = new Map() // of the parts into which each component has split
    for (const [node, part] of after.entries()) {
      if (!dead.has(node) && part.size > (largest.get(before[node])?.size ?? 0)) largest.set(before[node], part)
    }
    nodes.forEach((node, i) => node.classList.toggle('apart', !dead.has(i) && after[i] !== largest.get(before[i])))
    const names = all('text.name', picture), ends = new Set(run.ends.filter(isFailed).flat())
    if (names.length === nodes.length) names.forEach((name, i) => name.classList.toggle('at-failure', ends.has(i)))
  }

  // A field shows only the links that are up. Those that a partition or a crash cuts are dashed.
  function drawField(k, up, dead, faults) {
    const cut = ({a, b}) => dead.has(a) || dead.has(b) || faults.some(({groups: g}) => g && g[a] && g[b] && g[a] !== g[b])
    const style = link => 'plain' + (cut(link) ? ' failed' : '') + (isWire(link.a, link.b) ? ' wired' : '')
    const lines = run.ends ? up.map(link => wire(k, link.index, cut(link) && 'failed'))
      : [...new Set(up.map(style))].map(name => shape('path', {class: name, d: segments(up.filter(link => style(link) === name), at)}))
    wires.replaceChildren(...lines, shape('path', {class: 'arrows', d: arrowheads(up.filter(link => link.oneWay), at, run.arrow)}))
  }

  function drawCopies(k) {
    const text = k && run.dots ? run.dots[k - 1] : '', dots = []
    for (let i = 0; i < text.length; i += 3) {
      const [a, b] = run.ends[two(text, i)], along = digit(text, i + 2) / 63
      const [x, y] = at[a], [X, Y] = at[b]
      dots.push(shape('circle', {cx: x + (X - x) * along, cy: y + (Y - y) * along, r: 2.6}))
    }
    find('.dots', picture).replaceChildren(...dots)
  }

  // Who holds whom as what, by place in the matrix.
  function trust(k) {
    const held = new Map(), changes = run.trust || '', anchors = run.anchors || ''
    for (let i = 0; i < anchors.length; i += 4) held.set(two(anchors, i) * run.nodes + two(anchors, i + 2), 2)
    for (let i = 0; i < changes.length && two(changes, i) <= k; i += 7) held.set(two(changes, i + 2) * run.nodes + two(changes, i + 4), digit(changes, i + 6))
    return held
  }

  function drawTrust(k, held) {
    if (!k) return cells.replaceChildren(...end)
    const paths = ['', '', '', '']
    for (const [cell, level] of held) paths[level] += `M${cell % run.nodes} ${Math.floor(cell / run.nodes)}h1v1h-1z`
    cells.replaceChildren(...levels.slice(1).map((name, i) => shape('path', {class: name, d: paths[i + 1]})))
  }

  // draw shows step k. A journey is shown up to an exact time, which may lie within the step.
  function draw(k, time) {
    k = Math.min(k, run.n)
    const [links, dead] = outages(k), complete = !run.trustEnds || k > 0 && k < run.trustEnds
    const held = complete ? trust(k || Infinity) : new Map()
    const faults = run.faults.filter(f => f.from <= k && k < f.until), up = map && map.links(k)
    if (picture) {
      if (map) at = map.move(k)
      if (!k) wires.replaceChildren(...whole)
      else if (map) drawField(k, up || [], dead, faults)
      else drawLinks(k, links, dead)
      if (!map && run.ends) markFailures(k || run.n)
      if (showStores) showStores(k, at)
      drawCopies(k)
      const adversaries = new Set(run.order?.filter((_, i) => nodes[i].matches('.liar'))), blocked = new Set()
      for (const [cell, level] of k ? held : []) {
        if (level === 3 && !adversaries.has(Math.floor(cell / run.nodes))) blocked.add(cell % run.nodes)
      }
      nodes.forEach((node, i) => {
        node.classList.toggle('off', dead.has(i))
        node.classList.toggle('sus', blocked.has(run.order ? run.order[i] : i))
      })
      byTrust?.draw(complete ? held : null, k ? dead : new Set(run.stopped))
    }
    journey.draw(time ?? (k ? k * run.step : Infinity), at)
    if (cells) drawTrust(k, held)
    const when = find('#when-' + id)
    if (when) when.textContent = k ? 'at ' + seconds(k) + (complete ? '' : ' are omitted: the run has too many changes') : ''
    const acting = faults.map(f => f.name).join(', ')
    now.textContent = !k ? '' : `${seconds(k)}${acting && ', during ' + acting}: ${many(run.way[k - 1], 'packet')} in flight` +
      `${run.stored ? ', ' + many(run.stored[k - 1], 'stored message') : ''}${up ? ', ' + many(up.length, 'link') + ' up' : ''}` +
      `${links.size ? ', ' + many(links.size, 'link') + ' down' : ''}${dead.size ? ', ' + many(dead.size, 'node') + ' down' : ''}. ` +
      `In the last ${seconds(1)}, links carried ${many(run.carried[k - 1], 'packet')} and lost ${run.gone[k - 1].toLocaleString('en')}.`
    return k ? seconds(k) : '0 – ' + seconds(run.n)
  }

  return {draw, choose: journey.choose, choosePeer: byTrust?.choose}
}

const form = find('#time'), range = find('input', form), out = find('output', form), play = find('#play'), reset = find('#whole')
const runs = all('script.data').map(s => [JSON.parse(s.textContent), s.dataset.run])
const views = runs.map(([run, id]) => view(run, id)), last = +range.max, step = runs[0][0].step
let timer = 0, message = ''
let peer // whose standing the map shows: '' for none, undefined for the default

function show(k, time) {
  document.body.classList.toggle('at', k > 0)
  document.body.style.setProperty('--at', 100 * k / last + '%')
  range.value = k
  reset.disabled = !k
  out.textContent = views.map(v => v.draw(k, time))[0]
  range.setAttribute('aria-valuetext', k ? out.textContent : 'whole run')
  const state = [
    ...message ? ['message=' + encodeURIComponent(message).replaceAll('%2F', '/').replaceAll('%40', '@')] : [],
    ...peer === undefined ? [] : ['trust=' + encodeURIComponent(peer)],
    ...k ? ['at=' + +(k * step).toPrecision(12) + 's'] : []]
  try {
    history.replaceState(null, '', state.length ? '#' + state.join('&') : location.pathname + location.search)
  } catch { /* a file that is shown in a frame has no history */ }
}

function stop() {
  clearInterval(timer)
  timer = 0
  play.textContent = '▶'
  play.setAttribute('aria-label', 'play')
}

play.onclick = () => {
  if (timer) return stop()
  play.textContent = '❚❚'
  play.setAttribute('aria-label', 'pause')
  if (+range.value >= last) show(1)
  timer = setInterval(() => {
    show(+range.value + 1)
    if (+range.value >= last) stop()
  }, 130)
}
range.oninput = () => { stop(); show(+range.value) }
reset.onclick = () => { stop(); show(0) }
form.onsubmit = () => false

for (const plot of all('.tracks .plot')) {
  plot.onpointerdown = plot.onpointermove = event => {
    if (!(event.buttons & 1)) return
    const box = plot.getBoundingClientRect()
    stop()
    show(Math.max(1, Math.min(last, Math.ceil((event.clientX - box.left) / box.width * last))))
  }
}
for (const moment of all('.t')) {
  const button = document.createElement('button')
  button.textContent = moment.textContent
  button.onclick = () => { stop(); show(+moment.dataset.k) }
  moment.replaceChildren(button)
}

// A click on a heading sorts: names up first, numbers down.
for (const head of all('th[data-sort]')) {
  const button = document.createElement('button'), table = head.closest('table'), column = head.cellIndex
  button.textContent = head.textContent
  head.replaceChildren(button)
  button.onclick = () => {
    const up = head.ariaSort ? head.ariaSort === 'descending' : !column, body = table.tBodies[0]
    const compare = column ? (a, b) => a.cells[column].dataset.v - b.cells[column].dataset.v
      : (a, b) => a.cells[0].textContent.localeCompare(b.cells[0].textContent, 'en', {numeric: true})
    all('[aria-sort]', table).forEach(other => other.removeAttribute('aria-sort'))
    head.setAttribute('aria-sort', up ? 'ascending' : 'descending')
    body.append(...[...body.rows].sort((a, b) => up ? compare(a, b) : compare(b, a)))
  }
}

// seek moves the slider to the step that contains a time.
function seek(time) {
  stop()
  show(Math.max(1, Math.min(last, Math.ceil(time / step))), time)
}

// follow selects a message in every run, and returns its journey in the first run that has it.
function follow(name) {
  message = name
  return views.map(v => v.choose(name, seek)).find(journey => journey)
}

// choosePeer selects a peer in every run.
function choosePeer(name) {
  peer = name
  views.forEach(v => v.choosePeer?.(name))
}

for (const select of all('.chooser select')) {
  select.onchange = () => {
    choosePeer(select.value)
    show(+range.value)
  }
}

// fragment returns the value of a key in the address, such as t1/3 in #message=t1/3&at=8m, or undefined.
function fragment(key) {
  const value = location.hash.slice(1).split('&').find(part => part.startsWith(key + '='))?.slice(key.length + 1)
  try {
    return value && decodeURIComponent(value)
  } catch {
    return value // a percent sign that was typed as it is
  }
}

function openFragment() {
  const name = fragment('message'), time = parseTime(fragment('at') ?? ''), journey = name && follow(name)
  const linked = fragment('trust'), section = all('main>section').find(s => '#' + s.id === location.hash)
  if (section) all('.fold', section).forEach(details => { details.open = true })
  if (linked !== undefined) choosePeer(linked)
  if (time >= 0) show(Math.min(last, Math.round(time / step)))
  else if (journey) seek(journey.end)
  else if (name || linked !== undefined) show(+range.value)
  else if (!location.hash && runs.length === 1 && runs[0][0].open) show(runs[0][0].open)
  if (name || linked && scrollY) find('#mesh').scrollIntoView()
  if (name) find('.chosen h3').focus({preventScroll: true})
}

for (const button of all('.chosen .close')) {
  button.onclick = () => {
    const link = all('.messages a').find(a => a.textContent === message)
    follow('')
    show(+range.value)
    if (link) link.closest('details').open = true
    link?.focus()
  }
}

addEventListener('beforeprint', () => all('.fold,.evidence,.verdict details').forEach(details => { details.open = true }))

form.hidden = false
views.forEach(v => v.draw(0))
// The map of a single run takes the height that the verdict leaves on the first screen.
const soleMap = runs.length === 1 && find('.net')
if (soleMap) soleMap.style.setProperty('--above', soleMap.getBoundingClientRect().top + scrollY + 'px')
addEventListener('hashchange', openFragment)
openFragment()
