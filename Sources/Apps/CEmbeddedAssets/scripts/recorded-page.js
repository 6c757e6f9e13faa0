// Adapts the demo's page to a recording: whatever has no recorded answer is removed.
import { entries, fragmentOf, viewName } from './recorded-states.js'

// A longer recording numbers its steps within each lab.
const MAX_NUMBERED_STEPS = 10
const UNANSWERED = [
  '#guide, a.edit, .exercise, .onward, .editor-buttons :is(button, kbd), [value=fill]',
  '#scene-chooser, #controls .try .dim, .late, .discards',
].join()
const NO_TYPING = 'This is a recording, so you cannot type commands.'

const contents = document.getElementById('contents')
// The rows that the table of tries has shown, by their settings, and the visit and columns that they belong to.
let tries = { table: null, rows: new Map() }

function create(name, properties, ...children) {
  const element = Object.assign(document.createElement(name), properties)
  element.append(...children)
  return element
}

function remove(parent, selector) {
  for (const element of parent.querySelectorAll(selector)) element.remove()
}

/** `page` is a parsed reply for `position`. `notice` goes into its status line. */
export function adapt(page, position, notice) {
  remove(page, UNANSWERED)
  adaptHeader(page, position)
  adaptLinks(page, position)
  addEarlierTries(page)
  for (const form of page.querySelectorAll('form[method=post]')) adaptForm(form, position)
  for (const menu of page.querySelectorAll('.part-menu')) adaptMenu(menu, position)
  remove(page, '#mistakes:not(:has(button)), .due, .run-link:empty')
  // A mistake's advice may say to undo it.
  if (position.isMistake) page.querySelector('#notice p')?.append('. Press Back to undo it.')
  // Tries from the same state have the same input number, by which the page tells replies and playbacks apart.
  for (const card of page.querySelectorAll('[data-reply]:has([data-settings])')) card.dataset.reply = position.index
  const player = page.querySelector('#player[data-source]')
  const film = player && position.views[viewName(`${player.dataset.source}&run=0`)]
  if (film) player.dataset.input = film
  // Only one moment of the requests is recorded.
  if (player && page.querySelector('[data-scene=requests]')) {
    player.replaceChildren()
    delete player.dataset.source
  }
  if (notice) Object.assign(page.getElementById('status'), { textContent: notice, className: 'shown' })
}

function adaptHeader(page, { entry }) {
  const shown = entries.filter(({ lab }) => entries.length <= MAX_NUMBERED_STEPS || lab === entry.lab)
  const number = shown.indexOf(entry) + 1
  const links = shown.map((other, index) => {
    const title = `Step ${index + 1}: ${other.title}`
    const link = create('a', { href: fragmentOf(other), title, ariaLabel: title }, index + 1)
    if (other === entry) link.setAttribute('aria-current', 'step')
    return create('li', {}, link)
  })
  page.querySelector('.steps ol').replaceChildren(...links)
  page.querySelector('#step .dim').textContent = `Step ${number} of ${shown.length}`
  page.querySelector('#debrief > h3')?.replaceChildren(`Step ${number} passed`)
  const logo = page.querySelector('#bar .logo')
  logo.replaceWith(create('span', { className: 'logo' }, ...logo.children))
  const install = create('a', { href: '#install' }, 'Install', create('span', { className: 'saved' }, ' ShardLab'))
  page.querySelector('#bar .facts').replaceChildren('A recorded simulation · ', install)
  page.querySelector('#menu > summary').textContent = 'Contents'
  remove(page, '#menu > div > :not(#keys)')
  page.querySelector('#menu > div').prepend(...[...contents.querySelectorAll('div')].map((lab) => lab.cloneNode(true)))
}

function adaptLinks(page, { entry, views }) {
  const imageOf = (path) => new URL(`images/${path.split('/').at(-1)}`, import.meta.url).href
  for (const image of page.querySelectorAll('img[src^="/"]')) image.src = imageOf(image.getAttribute('src'))
  for (const link of page.querySelectorAll('a[href^="http"]')) link.target = '_blank'
  for (const link of page.querySelectorAll('a[href^="/"]:not(#main-button)')) {
    const { pathname, search, searchParams } = new URL(link.getAttribute('href'), location.href)
    const view = viewName(pathname + search)
    const step = entries.find(({ lab, number }) => lab === entry.lab && `${number}` === searchParams.get('step'))
    const isView = searchParams.has('mode') && (view === 'page?' || view in views)
    const isOwnPage = decodeURIComponent(pathname) === `/labs/${entry.lab}`
    if (link.matches('.image-link')) link.href = imageOf(pathname)
    else if (step) link.href = fragmentOf(step)
    else if (link.closest('.transport') || (isOwnPage && isView)) link.href = search + location.hash
    else if (link.closest('.prose')) link.replaceWith(...link.childNodes)
    else link.remove()
  }
}

// Each try was recorded as the first, so its table lacks the others.
function addEarlierTries(page) {
  const body = page.querySelector('#tries tbody')
  if (!body || body.querySelector('.typed-try')) return
  const table = `${page.getElementById('content').dataset.attempt} ${page.querySelector('#tries thead').textContent}`
  if (tries.table !== table) tries = { table, rows: new Map() }
  for (const row of tries.rows.values()) {
    row.className = ''
    row.lastElementChild.replaceChildren()
  }
  for (const row of body.rows) tries.rows.set(row.querySelector('th .dim + *').textContent, row)
  body.replaceChildren(...[...tries.rows.values()].map((row) => row.cloneNode(true)))
  for (const [index, row] of [...body.rows].entries()) {
    row.id = `try-${index + 1}`
    row.querySelector('th .dim').textContent = index + 1
  }
}

function adaptForm(form, position) {
  // It is sent to the page's own address.
  form.removeAttribute('action')
  // The scripts need the prompt's field, which the style sheet hides.
  if (form.matches('.prompt')) return form.append(create('p', { className: 'no-typing' }, NO_TYPING))
  if (form.matches('.actions')) return adaptActions(form)
  if (form.matches('.editor-form, .document')) return makeReadOnly(form)
  const number = form.elements.number?.value
  const controls = form.querySelector('[data-settings]')
  if (controls) return adaptControls(controls, number ? `form ${number}` : 'try', position)
  if (form.querySelector('[value=answer]')) {
    if (position.offers(`answer ${number}`)) return
    for (const option of form.querySelectorAll('[name=choice]')) option.disabled = true
    return remove(form, '.answer')
  }
  const again = form.querySelector('.again')
  again?.replaceWith(create('span', { className: 'done' }, ...again.firstElementChild.childNodes))
  for (const button of form.querySelectorAll('button:not([type=button])')) {
    const data = new FormData(form)
    data.set(button.name, button.value)
    if (position.replies.has(position.request(data))) continue
    // A line can run once those before it have.
    if (form.matches('.line')) button.disabled = true
    else button.remove()
  }
}

// As on the pages for staff.
function makeReadOnly(form) {
  const content = create('div', { className: form.className }, ...form.childNodes)
  form.replaceWith(create('fieldset', { className: 'read-only', disabled: true }, content))
}

function adaptActions(form) {
  remove(form, '[value=check], #main-button')
  const properties = { name: 'do', value: 'demonstrate', id: 'main-button', className: 'main' }
  form.append(create('button', properties, 'Continue'))
}

function adaptMenu(menu, { replies }) {
  for (const drop of menu.querySelectorAll('data')) if (!replies.has(`line ${drop.textContent}`)) drop.remove()
  remove(menu, 'li:not(:has(button))')
  if (!menu.querySelector('li')) menu.remove()
}

function adaptControls(controls, action, position) {
  controls.disabled ||= !position.offers(action)
  // Its number field would reject a value between two recorded ones, before the slider has rounded it.
  controls.form.noValidate = true
  for (const { name, values, text } of position.step.controls[action] ?? []) {
    const fields = [...controls.querySelectorAll(`[name="control-${name}"]`)]
    const control = fields[0].closest('.slider, .choice, .switch, .text')
    if (values.length === 1) {
      const field = create('input', { type: 'hidden', name: fields[0].name, value: values[0] })
      Object.assign(field.dataset, fields.find(({ value }) => value === values[0])?.dataset)
      const label = control.querySelector('span').textContent
      control.replaceWith(create('p', { className: 'fixed' }, `${label}: `, create('b', {}, text), field))
    } else if (control.matches('.slider')) {
      limit(control.querySelector('[type=range]'), values)
    }
  }
}

// The range counts a time of day in minutes.
function limit(range, values) {
  const numbers = values.map((value) => value.split(':').reduce((sum, part) => 60 * sum + Number(part), 0))
  Object.assign(range, { min: numbers[0], max: numbers.at(-1), step: Number((numbers[1] - numbers[0]).toFixed(6)) })
}

/** Keeps adapting what the page's scripts change by themselves. */
export function followPage(currentPosition) {
  const update = () => {
    disableParts()
    labelButtons(currentPosition())
  }
  for (const type of ['stage:change', 'card:change']) document.addEventListener(type, update)
  update()
}

// Each frame of a playback draws its parts as links again.
function disableParts() {
  for (const part of document.querySelectorAll('#scene .part[href]')) {
    if (document.getElementById(`menu-${part.id}`)) continue
    for (const name of ['href', 'aria-label']) part.removeAttribute(name)
  }
  for (const handle of document.querySelectorAll('#scene .handle')) {
    const names = [handle.dataset.x, handle.dataset.y].map((track) => track?.split(' ')[0])
    const hasSlider = (name) => document.querySelector(`#controls:enabled .slider [name="control-${name}"]`)
    handle.toggleAttribute('data-fixed', !names.some(hasSlider))
  }
}

// On a card that waits for the visitor, Continue gives away the answer, and says so.
function labelButtons({ entry, index }) {
  const card = document.querySelector('.step-card[aria-current]')
  const isOpen = card?.matches(':not([data-done])') && !document.querySelector('#sandbox[data-unfinished]')
  const hasLine = card?.querySelector('[value=play]:enabled')
  const labels = { task: 'Show solution', question: 'Show answer' }
  const label = isOpen && !hasLine ? labels[card.dataset.kind] : undefined
  const button = document.getElementById('main-button')
  button.textContent = label ?? 'Continue'
  button.classList.toggle('main', label === undefined)
  document.querySelector('.actions [value=back]').hidden = entry === entries[0] && index === 0 && card?.id === 'card-1'
}
