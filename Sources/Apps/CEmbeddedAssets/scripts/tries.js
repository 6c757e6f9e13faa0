// Keeps the values and real counterparts of a step's controls up to date, and runs the tries of instant controls.
const SETTLE_MS = 350

const byId = (id) => document.getElementById(id)
const usableControls = () => document.querySelectorAll('form [data-settings]:enabled')

const valuesOf = (controls) => [...controls.querySelectorAll('input')].map((field) => ({ field, value: field.value, checked: field.checked }))

const timeOfDay = (minutes) => [Math.floor(minutes / 60), minutes % 60].map((n) => `${n}`.padStart(2, '0')).join(':')

const isChanged = (field) => field.type === 'range' ? Number(field.value) !== Number(field.defaultValue) : field.checked !== field.defaultChecked

// The page says so while controls that wait for their button differ from the run that it shows.
function markUntried() {
  const isUntried = [...document.querySelectorAll('#controls:enabled:not([data-instant]) input')].some(isChanged)
  document.documentElement.toggleAttribute('data-untried', isUntried)
}

function showValues(controls) {
  for (const slider of controls.querySelectorAll('.slider')) {
    const [range, field] = slider.querySelectorAll('input')
    field.value = field.type === 'time' ? timeOfDay(range.value) : range.value
    slider.querySelector('.shown-value').textContent = field.value
    if (field.type === 'time') range.setAttribute('aria-valuetext', field.value)
  }
  const fieldOf = (name) => controls.querySelector(`[name="control-${name}"]:is(:checked, [type=number], [type=time], [type=hidden], [type=text])`)
  const inserted = (text) => text.replace(/\$\{(\w+)\}/g, (whole, name) => {
    const field = fieldOf(name)
    if (field?.type === 'text') return JSON.stringify(field.value)
    return field?.dataset.code === undefined ? field?.value ?? whole : inserted(field.dataset.code)
  })
  for (const code of controls.querySelectorAll('.real code')) {
    const [name, value] = code.dataset.for?.split('=') ?? []
    code.hidden = name !== undefined && fieldOf(name).value !== value
    // A browser would break the line at an option's hyphens.
    const parts = inserted(code.dataset.text).split(/(--\w\S*(?: [^\s-]\S*)?)/)
    code.replaceChildren(...parts.map((text, n) => n % 2 ? Object.assign(document.createElement('span'), { textContent: text }) : text))
  }
}

// The values of instant controls that have changed and not been sent. Only the last change is ever sent.
let pending = null
// The reply to an earlier input must not revert what the learner has chosen in a form since.
let edited = []
let timer = 0
let lastChange = -Infinity
let isKeyboard = false

function schedule(controls, input) {
  const isSingleClick = !isKeyboard && input.type !== 'range' && performance.now() - lastChange > 2 * SETTLE_MS
  lastChange = performance.now()
  pending = valuesOf(controls)
  sendLater(isSingleClick ? 0 : SETTLE_MS)
}

/** Shows the values of controls that a script has changed, and keeps them until `sendLater` runs their try. */
export function hold(controls) {
  clearTimeout(timer)
  showValues(controls)
  pending = valuesOf(controls)
}

export function sendLater(milliseconds) {
  clearTimeout(timer)
  timer = setTimeout(() => document.body.classList.contains('busy') ? sendLater(50) : send(), milliseconds)
}

function send() {
  const field = pending?.[0].field
  if (field?.isConnected && field.matches(':enabled')) field.form?.requestSubmit(field.form.querySelector('.try button'))
  pending = null
}

const shownSettings = new WeakMap([...usableControls()].map((controls) => [controls, controls.dataset.settings]))

function update() {
  for (const controls of usableControls()) {
    // Going back to a try also moves the controls that the learner has changed since.
    if (controls.dataset.settings !== shownSettings.get(controls)) controls.form.reset()
    shownSettings.set(controls, controls.dataset.settings)
    for (const { field, ...state } of pending ?? edited) Object.assign(field, state)
    showValues(controls)
  }
  markUntried()
}

function showCurrentTry() {
  const [list, row] = [byId('try-list'), document.querySelector('#tries tr.current')]
  if (!row) return
  const rows = [...row.closest('table').rows].slice(0, row.rowIndex + 1)
  list.scrollTop = rows.reduce((sum, each) => sum + each.offsetHeight, 0) - list.clientHeight
}

document.addEventListener('input', ({ target }) => {
  const controls = target.closest('[data-settings]')
  if (controls) showValues(controls)
  markUntried()
  if (controls?.matches('.lab-form')) edited = valuesOf(controls)
  if (controls && 'instant' in controls.dataset && target.type !== 'text') schedule(controls, target)
})
// Whatever the learner does next applies to the values that they see.
document.addEventListener('submit', ({ target }) => {
  if (target === pending?.[0].field.form) pending = null
  else send()
}, true)
for (const type of ['keydown', 'pointerdown']) document.addEventListener(type, () => { isKeyboard = type === 'keydown' }, true)
document.addEventListener('page:update', update)
document.addEventListener('page:idle', () => { edited = [] })
document.addEventListener('panes:change', showCurrentTry)
update()
showCurrentTry()
