
// trustMap gives each node the colour and shape of its trust in the chosen peer. It copies both from the legend.
function trustMap(run, picture, chooser) {
  const select = find('select', chooser), legend = all('.level', chooser), marks = all('path', chooser)
  const nodes = all('.spots>g', picture), plain = nodes.map(node => node.children[1])
  const tooltips = nodes.map(node => find('title', node).appendChild(new Text()))
  const radius = (+find('.spots circle', picture)?.getAttribute('r') || 5) * (find('.spots text', picture) ? 1.25 : 1.1)
  const initial = select.value, PEER = legend.length
  let missing = '' // a requested peer that the list lacks

  // choose selects a peer by name: none for '', and the default for undefined.
  function choose(name = initial) {
    select.value = name
    missing = select.selectedIndex < 0 ? name : ''
  }

  // mark draws node i at a level, or as usual without one. Other adversaries keep their diamonds.
  function mark(i, level) {
    const node = nodes[i], symbol = marks[level], reshaped = symbol && (level === PEER || !node.matches('.liar'))
    node.children[1].replaceWith(reshaped
      ? shape('path', {d: symbol.getAttribute('d'), transform: `translate(${run.at[i]}) scale(${radius})`}) : plain[i])
    node.dataset.level = symbol?.dataset.name ?? ''
    node.style.setProperty('--level', symbol?.getAttribute('fill') ?? '')
    tooltips[i].data = legend[level] ? `\nrates ${select.value} as ${node.dataset.level}` : ''
  }

  // draw shows levels by their cell in the matrix. held is null if the page lacks them.
  function draw(held, dead) {
    const peer = +select.selectedOptions[0]?.dataset.node, shown = peer >= 0 && !!held, counts = legend.map(() => 0)
    nodes.forEach((node, i) => {
      if (!shown) return mark(i)
      if (i === peer) return mark(i, PEER)
      const level = held.get(run.order[i] * run.nodes + run.order[peer]) ?? 0
      mark(i, level)
      if (!dead.has(i) && !node.matches('.liar')) counts[level]++
    })
    nodes.forEach((node, i) => { if (shown && dead.has(i)) node.classList.add('off') })
    legend.forEach((entry, level) => {
      find('b', entry).textContent = counts[level]
      find('span', entry).textContent = `${counts[level] === 1 ? entry.dataset.singular : entry.dataset.plural} ${select.value}`
    })
    picture.parentNode.classList.toggle('by-trust', shown)
    find('.no', chooser).textContent = missing ? `This report has no trust levels for ${missing}.`
      : peer >= 0 && !held ? 'The run has too many trust changes to show this time. Use topology --by-trust.' : ''
  }

  chooser.hidden = false
  return {choose, draw}
}
