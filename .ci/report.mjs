// Uses the pages beside this file as a reader would, and fails if anything is amiss.
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { chromium } from 'playwright-core'

const args = ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--no-first-run']
if (process.getuid() === 0) args.push('--no-sandbox') // Chromium refuses to be root in one
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args })

// open shows a file, and notes whatever it asks for or complains of.
async function open(file, options = {}) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 }, ...options })
  const url = new URL(file, import.meta.url).href
  page.amiss = []
  page.on('request', r => r.url().split('#')[0] === url.split('#')[0] || page.amiss.push('asks for ' + r.url()))
  page.on('pageerror', e => page.amiss.push(e.message))
  page.on('console', m => page.amiss.push(m.text()))
  page.on('dialog', d => { page.amiss.push('says ' + d.message()); d.dismiss() })
  await page.goto(url)
  return page
}

async function close(page, what) {
  assert.deepEqual(page.amiss, [], what)
  await page.close()
  console.log('ok', what)
}

// misplaced lists names that touch a node, or that stand nearer to another than to their own.
const misplaced = page => page.evaluate(() => {
  const nodes = [...document.querySelectorAll('circle:has(title),.spots>g')].map(c => {
    const box = (c.querySelector('circle,path') ?? c).getBoundingClientRect()
    return { name: c.querySelector('title').textContent, x: box.x + box.width / 2, y: box.y + box.height / 2, r: box.width / 2 }
  })
  const owns = (node, text) => node.name === text || node.name.startsWith(text + ',') || node.name.includes(`(${text})`) // an id, or a label
  const wrong = []
  for (const text of document.querySelectorAll('svg text')) {
    if (!nodes.some(n => owns(n, text.textContent)) || text.closest('.spots,.m,.p')) continue
    const b = text.getBoundingClientRect(), high = b.height * .2 // above and below the letters
    const gap = n => Math.hypot(Math.max(b.left - n.x, 0, n.x - b.right), Math.max(b.top + high - n.y, 0, n.y - b.bottom + high)) - n.r
    const nearest = nodes.toSorted((a, b) => gap(a) - gap(b))[0]
    if (gap(nearest) <= 0) wrong.push(text.textContent + ' touches ' + nearest.name)
    else if (!owns(nearest, text.textContent)) wrong.push(text.textContent + ' stands at ' + nearest.name)
  }
  return [nodes.length, wrong]
})

for (const file of readdirSync('.').filter(f => f.endsWith('.svg'))) {
  const page = await open(file)
  const [nodes, wrong] = await misplaced(page)
  assert(nodes > 10)
  assert.deepEqual(wrong, [], file)
  await close(page, file + ': each name stands at its node')
}

{
  const page = await open('failed.html')
  assert.deepEqual(await misplaced(page), [11, []])
  await close(page, 'names in a page stand at their nodes')
}

{
  const page = await open('mesh.html')
  const slider = page.locator('#time input'), now = page.locator('.now'), wires = page.locator('.wires')
  const before = await wires.innerHTML()
  await slider.focus()
  await slider.press('ArrowRight')
  assert.equal(await page.locator('#time output').innerText(), '0.5\u00a0s')
  assert.match(await now.innerText(), /^0\.5\s+s: \d+ packets in flight/)
  assert.notEqual(await wires.innerHTML(), before)
  await page.getByRole('button', { name: '25 s' }).first().click()
  assert.match(await now.innerText(), /during .*service restarts.*1 node down/)
  assert.equal(await page.locator('.spots .off').count(), 1)
  await page.locator('#whole').click()
  assert.equal(await wires.innerHTML(), before)
  await close(page, 'the slider moves')
}

for (const [address, failed, apart] of [
  ['cut.html', 1, 'n4'], ['cut.html#at=700ms', 1, 'n0'], ['cut.html#at=1500ms', 0, ''], ['plan.html#at=2s', 0, ''], ['cut-trust.html', 1, 'n4'],
]) {
  const page = await open(address)
  const weights = kind => page.locator(`.wires>g${kind}`).evaluateAll(all =>
    all.map(link => parseFloat(getComputedStyle(link.querySelector('line')).strokeWidth) * getComputedStyle(link).opacity))
  const bold = await weights('.failed'), others = await weights(':not(.failed)')
  assert.equal(bold.length, failed)
  assert(Math.min(...bold) > Math.max(...others), 'a working link is more visible than a failed one')
  const ringed = await page.locator('.spots .n').evaluateAll(all =>
    all.filter(node => parseFloat(getComputedStyle(node.children[1]).strokeWidth) > 4).map(node => node.children[0].textContent.match(/\w+/)[0]))
  assert.equal(ringed.join(), apart)
  await close(page, address + ': failed links and the nodes that they cut off stand out')
}

{
  // The ferry takes 100 s from west to east, which is 400 m east and 300 m north. The range is 50 m.
  const page = await open('field.html')
  const node = name => page.locator('.spots>g', { hasText: name }), label = page.locator('text.name', { hasText: 'ferry' })
  const centre = part => part.evaluate(e => { const b = e.getBoundingClientRect(); return [b.x + b.width / 2, b.y + b.height / 2] })
  const near = (got, want) => assert(Math.hypot(got[0] - want[0], got[1] - want[1]) < 1, `${got} is not ${want}`)
  const metre = await page.locator('.scale').evaluate(e => e.getBoundingClientRect().width / parseFloat(e.nextSibling.textContent))
  const fromWest = async part => { const [x, y] = await centre(node('west')), [X, Y] = await centre(part); return [(X - x) / metre, (y - Y) / metre] }
  near(await fromWest(node('east')), [400, 300])
  for (const [second, links] of [[9, 1], [50, 0], [95, 1]]) {
    await page.locator('#time input').fill(String(second))
    near(await fromWest(node('ferry')), [4 * second, 3 * second])
    const [x, y] = await fromWest(label)
    assert(Math.hypot(x - 4 * second, y - 3 * second) < 40, 'the name follows its node')
    assert.equal(await page.locator('.wires>g').count(), links)
    assert.equal(await label.locator('.count').textContent(), '4')
    assert.equal(await page.locator('.held circle').count(), 2) // the destination stores nothing
  }
  await page.locator('#whole').click()
  near(await fromWest(node('ferry')), [0, 0])
  await close(page, 'a node moves, and carries messages')
}

{
  // The ferry takes the message at once, and hands it over 50 m before its destination, after 90 s.
  const page = await open('field.html#message=t1/3')
  const count = part => page.locator('.journey ' + part).count(), panel = page.locator('.chosen')
  assert.match(await panel.locator('h3').innerText(), /^t1\/3: MESSAGE from west to east/)
  assert.deepEqual([await count('.hop.main'), await count('.carried'), await count('.reached')], [2, 2, 1])
  await page.locator('#time input').fill('50')
  assert.deepEqual([await count('.hop'), await count('.holds'), await count('.reached')], [1, 2, 0])
  assert.match(await panel.locator('.later').first().innerText(), /ferry sends it to east/)
  assert.match(page.url(), /#message=t1\/3&at=50s$/)
  await panel.getByRole('button', { name: 'Close' }).press('Enter')
  assert.equal(await count('*'), 0)
  await page.evaluate(() => { location.hash = 'at=1m10s' })
  await page.locator('#time output', { hasText: /^1\smin\s10\ss$/ }).waitFor()
  await close(page, 'a link opens a journey, which follows the slider')
}

{
  const [header, ...lines] = readFileSync('town.csv', 'utf8').trim().split(/\r?\n/).map(line => line.split(','))
  const changes = lines.map(line => Object.fromEntries(header.map((name, i) => [name, line[i]])))
  const page = await open('town.html'), chooser = page.getByRole('combobox', { name: 'Trust in' })
  async function agrees(peer, seconds) {
    const want = Object.fromEntries(Array.from({ length: 50 }, (_, i) => ['n' + i, 'n' + i === peer ? 'peer' : 'unknown']))
    for (const c of changes) if (c.peer === peer && c.t_ns <= seconds * 1e9) want[c.node] = c.to_level
    const nodes = await page.locator('.spots>g').evaluateAll(all => all.map(({ children: [title, mark], dataset, classList }) => ({
      name: title.textContent.match(/n\d+/)[0], level: dataset.level, honest: !classList.contains('liar'),
      look: mark.getAttribute('d') + getComputedStyle(mark).fill })))
    assert.deepEqual(Object.fromEntries(nodes.map(n => [n.name, n.level])), want)
    const legend = await page.locator('.chooser .level').all()
    assert.equal(legend.length, 4)
    for (const entry of legend) {
      const count = parseInt(await entry.innerText()), level = await entry.locator('path').getAttribute('data-name')
      const look = await entry.locator('path').evaluate(mark => mark.getAttribute('d') + getComputedStyle(mark).fill)
      assert.deepEqual(nodes.filter(n => n.honest && n.level === level).map(n => n.look), Array(+count).fill(look))
    }
  }
  await agrees('n7', 45)
  assert.equal(await page.locator('.chooser .level').last().innerText(), '48 block n7')
  const looks = await page.locator('.fate li .bad').evaluateAll(all => all.map(e => getComputedStyle(e).background))
  assert(looks.length > 3 && new Set(looks).size === looks.length, 'each cause of loss has its own look')
  assert((await page.locator('.tracks .plot').first().boundingBox()).width > 600, 'the timeline has room')
  assert.equal(await page.locator('.tracks text:not(.tick,.failure),.net .mark').count(), 0, 'a label covers data')
  for (const seconds of [.5, 19, 27]) {
    await page.locator('#time input').fill(String(2 * seconds))
    await agrees('n7', seconds)
  }
  await page.keyboard.press('Tab') // "Whole run"
  await page.keyboard.press('Tab')
  await page.keyboard.press('ArrowDown')
  assert.match(page.url(), /#trust=n31&at=27s$/)
  await page.reload()
  await agrees('n31', 27)
  await chooser.press('Home')
  assert.equal(await page.locator('.spots circle').count(), 48)
  await page.evaluate(() => { location.hash = 'trust=<b>nobody' })
  await page.getByText('no trust levels for <b>nobody').waitFor()
  await close(page, 'the map shows the exported trust levels, by keyboard and by link')
}

{
  const page = await open('failed.html', { viewport: { width: 1300, height: 900 } })
  assert(+await page.locator('#time input').inputValue() > 0, 'the page does not open at its failure')
  const { width } = await page.locator('.cause dd').first().boundingBox()
  assert(width > 800, `the cause is ${width} pixels wide`)
  await close(page, 'a cause uses the width of the page')
}

{
  const page = await open('labels.html')
  const { y, height } = await page.locator('.cause').boundingBox()
  assert(await page.locator('.note').count() > 0, 'the page has no warning')
  for (const later of await page.locator('.note,.folds').all()) assert((await later.boundingBox()).y >= y + height)
  assert((await page.locator('.cause dd').last().textContent()).includes('n1 (</dd><img src=x onerror=alert(1)>)'))
  await close(page, 'the diagnosis comes first, and shows labels as typed')
}

for (const file of ['town.html', 'mesh.html', 'failed.html', 'radio.html']) {
  const page = await open(file, { viewport: { width: 1300, height: 900 } })
  for (const part of ['h1', '.outcome', '#time', '.net']) {
    const { y, height } = await page.locator(part).boundingBox()
    assert(y + height <= 900, `${part} of ${file} ends at ${y + height}`)
  }
  const matrices = page.locator('.wide:has(.m)')
  if (file === 'mesh.html') assert(await matrices.count() > 0, 'the matrices are missing')
  assert(await matrices.evaluateAll(all => all.every(e => e.scrollWidth <= e.clientWidth)), 'a matrix is clipped')
  await close(page, file + ': the first screen has the verdict and the map')
}

{
  const page = await open('town.html#message=chat/19@n16')
  const names = async part => new Set((await page.locator(part).allTextContents()).join(' ').match(/\bn\d+/g))
  assert.deepEqual(await names('.spots>g:not(.faded) text'), await names('.chosen :is(h3,li)'))
  assert.equal(await page.locator('.journey~.spots').count(), 1, 'names are painted over arrows')
  await page.getByRole('button', { name: 'Close' }).press('Enter')
  assert.equal(await page.locator('.faded').count(), 0)
  await close(page, 'a journey fades the other nodes')
}

for (const file of ['radio.html', 'hostile.html']) {
  const page = await open(file)
  const link = page.locator('.messages>div:last-child a').first(), name = await link.textContent()
  await page.locator('#messages summary').press('Enter')
  await link.press('Enter')
  await page.locator('.chosen:not([hidden])').waitFor()
  assert((await page.evaluate(() => document.activeElement.textContent)).startsWith(name + ': '))
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter') // the first step
  assert(await page.locator('.chosen .later').count() > 0)
  await page.reload()
  assert((await page.locator('.chosen h3').textContent()).startsWith(name + ': '))
  await page.evaluate(() => { location.hash = 'message=<img src=x onerror=alert(1)>%' })
  await page.locator('.chosen.unknown').waitFor()
  await close(page, file + ': the keyboard follows a message')
}

{
  const page = await open('mesh.html#links')
  const links = page.locator('#links table'), column = i => links.locator(`tbody tr>:nth-child(${i})`).allInnerTexts()
  const numbers = async () => (await column(4)).map(t => +t.replaceAll(',', ''))
  await links.getByRole('button', { name: 'Carried' }).click()
  const down = await numbers()
  assert(down.length > 100)
  assert.deepEqual(down, [...down].sort((a, b) => b - a))
  await links.getByRole('button', { name: 'Carried' }).click()
  assert.deepEqual(await numbers(), [...down].reverse())
  await links.getByRole('button', { name: 'Link', exact: true }).click()
  assert.deepEqual((await column(1)).slice(0, 2), ['n0 – n3', 'n0 – n19'])
  assert.equal(await links.locator('tbody tr:visible').count(), 12)
  await page.getByLabel('all 179').check()
  assert.equal(await links.locator('tbody tr:visible').count(), 179)
  await close(page, 'tables sort')
}

{
  // The valley hears the router on the top, but is too weak to be heard there.
  const page = await open('radio.html')
  const [top, valley] = await Promise.all(['.router path', '.mute circle'].map(part => page.locator(part).boundingBox()))
  for (const step of ['0', '45']) {
    await page.locator('#time input').fill(step)
    const { x, width } = await page.locator('.arrows').boundingBox()
    assert(x > (top.x + valley.x) / 2 && x < valley.x && width < 20, 'one arrow, near the radio that hears')
    assert.equal(await page.locator('.wires .wired').count(), 1)
    const tips = (await page.locator('.wires title').allTextContents()).join('\n')
    assert.match(tips, /valley hears top: −128\.4\sdBm, margin 3\.1\sdB/)
    assert.match(tips, /top does not hear valley/)
    assert.match(tips, /<b>farm hears top/)
  }
  assert.equal(await page.locator('#time output').innerText(), '1\u00a0h\u00a030\u00a0min')
  assert.equal(await page.locator('.track', { hasText: 'Channel use' }).count(), 1)
  await page.locator('#air').getByRole('button', { name: 'Node' }).click()
  assert.deepEqual(await page.locator('#air tbody th').allInnerTexts(), ['<b>farm', 'top router', 'valley mute'])
  await close(page, 'a map of radios shows who hears whom')
}

{
  const page = await open('hostile.html#nodes')
  await page.locator('#time input').press('End')
  for (const name of ['<script>alert(1)</script>', '=1+1', '"; --', '</script><img src=x onerror=alert(1)>']) {
    assert.equal(await page.locator('#nodes tbody th').getByText(name, { exact: true }).count(), 1, name)
    await page.getByRole('combobox').selectOption(name)
    await page.reload()
    assert.equal(await page.locator('[data-level=peer] title').textContent(), name)
  }
  await close(page, 'hostile names are shown as typed')
}

for (const file of readdirSync('.').filter(f => f.endsWith('.html'))) {
  const page = await open(file, { viewport: { width: 390, height: 800 }, colorScheme: 'dark' })
  await page.locator('details').evaluateAll(all => all.forEach(details => { details.open = true }))
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, file)
  await close(page, file + ' fits a phone')
}

{
  const page = await open('failed.html', { javaScriptEnabled: false })
  await page.getByText('Where to look').click()
  assert.match(await page.locator('main').innerText(), /at least 85 % is delivered, with p99 latency below 60 ms[^]*Where to look[^]*77\.1.%[^]*Denver – KansasCity/)
  assert.equal(await page.locator('#time').isVisible(), false)
  await close(page, 'a page without scripts is whole')
}

{
  const page = await open('two.html')
  await page.locator('#time input').press('End')
  assert.deepEqual((await page.locator('.now').allInnerTexts()).map(t => t.split(/[:,]/)[0]), ['1\u00a0min', '1\u00a0min'])
  await close(page, 'one slider moves two runs')
}

for (const width of [390, 1100]) {
  const page = await open('sweep/report.html', { viewport: { width, height: 800 } })
  const edges = await page.locator('#comparison+.wide td').evaluateAll(all => all.map(e => e.getBoundingClientRect().right))
  assert(edges.length > 0 && Math.max(...edges) <= width)
  await close(page, `a sweep's comparison fits ${width} pixels`)
}
await browser.close()
