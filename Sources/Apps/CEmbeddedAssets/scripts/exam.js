// Saves every answer on an exam's page as it changes: quizzes and blanks as inputs, and editors as drafts.
import { openTab } from './page.js'
import { setStatus } from './status.js'

const typingPauseMs = 700
const retryMs = 2000
// Keeps the load of a whole room that types small.
const editorIntervalMs = 4000
// In the last seconds, everything is saved at once.
const finalSeconds = 5

const content = document.getElementById('content')
const editors = () => [...document.querySelectorAll('textarea[data-code-url]')]
const isBusy = () => document.body.classList.contains('busy')

// The forms whose answer the server does not have, and whether sending them has failed.
const unsaved = new Map()
// By editor: the text that the server has, the request that is on its way, and why the last one has failed.
const drafts = new WeakMap()
let timer = null
let secondsLeft = Infinity

function showState(form, text, hasFailed = false) {
  const state = form.querySelector('.save-state')
  if (!state) return
  if (state.textContent !== text) state.textContent = text
  state.classList.toggle('unsaved', hasFailed)
}

const failureText = (reason = '') => (secondsLeft < 0 ? 'Not saved in time.' : `Not saved. ${reason} Trying again…`)

// morph.js leaves the value of an edited field alone.
function markEdited(form, isEdited) {
  for (const input of form.querySelectorAll('input:not([type=hidden])')) input.isEdited = isEdited
  if (!isEdited) unsaved.delete(form)
  else if (!unsaved.has(form)) unsaved.set(form, false)
  if (!unsaved.get(form)) showState(form, isEdited ? 'Saving…' : 'Saved')
}

const answerIn = (data) => JSON.stringify([...data].filter(([name]) => !['n', 'do'].includes(name)))
// The answers that are in the queue of forms.js.
const queued = new Map()

function saveAnswers() {
  clearTimeout(timer)
  for (const form of unsaved.keys()) {
    const answer = answerIn(new FormData(form))
    if (!form.isConnected || !form.matches('.autosave')) unsaved.delete(form)
    else if (queued.get(form) !== answer) {
      queued.set(form, answer)
      form.requestSubmit(form.querySelector('[value=fill]'))
    }
  }
}

function saveSoon(ms) {
  clearTimeout(timer)
  timer = setTimeout(saveAnswers, ms)
}

function draftOf(field) {
  if (!drafts.has(field)) {
    const { saved } = field.dataset
    drafts.set(field, {
      text: saved === undefined ? field.defaultValue : decodeURIComponent(saved),
      request: null,
      failure: null,
    })
  }
  return drafts.get(field)
}

const isUnsaved = (field) => field.value !== draftOf(field).text

async function send(field, draft) {
  const text = field.value
  try {
    const response = await fetch(`${field.dataset.codeUrl}&inputs=${content.dataset.exam}`, {
      method: 'POST',
      body: text,
      headers: { 'X-Fetched': '1' },
      keepalive: text.length < 10_000,
      signal: AbortSignal.timeout(8000),
    })
    const page = new DOMParser().parseFromString(await response.text(), 'text/html')
    draft.failure = response.ok ? null : (page.querySelector('main p')?.textContent ?? '')
    if (response.ok) draft.text = text
  } catch {
    draft.failure = 'The server is not responding.'
  }
  draft.request = null
  const hasFailed = draft.failure !== null
  showState(field.form, hasFailed ? failureText(draft.failure) : isUnsaved(field) ? 'Saving…' : 'Saved', hasFailed)
}

async function saveEditor(field) {
  const draft = draftOf(field)
  while (draft.request) await draft.request
  if (!isUnsaved(field) || !field.isConnected) return
  draft.request = send(field, draft)
  await draft.request
}

/** Resolves to whether the server has the texts of all editors. */
export async function saveEditors() {
  await Promise.all(editors().map(saveEditor))
  return !editors().some((field) => isUnsaved(field) && draftOf(field).failure !== null)
}

const hasUnsaved = () => unsaved.size > 0 || editors().some(isUnsaved)

async function saveAll() {
  saveAnswers()
  await saveEditors()
  if (isBusy()) await new Promise((resolve) => document.addEventListener('page:idle', resolve, { once: true }))
}

// The editors first restore the texts that were saved.
if (editors().length) await import('./editors.js')

document.addEventListener('input', ({ target }) => {
  if (target.matches('[data-code-url]')) {
    if (draftOf(target).failure === null) showState(target.form, isUnsaved(target) ? 'Saving…' : 'Saved')
    if (secondsLeft <= finalSeconds && !draftOf(target).request) saveEditor(target)
  }
  if (!target.form?.matches('.autosave')) return
  markEdited(target.form, true)
  saveSoon(target.type === 'text' && secondsLeft > finalSeconds ? typingPauseMs : 0)
})

// Answers go before any other input, which may make them final.
document.addEventListener('submit', ({ target }) => target.matches('.autosave') || saveAnswers(), true)

document.addEventListener('input:sent', ({ detail: { form, data, isAccepted } }) => {
  if (!form.matches('.autosave')) return
  if (unsaved.has(form)) unsaved.set(form, false)
  markEdited(form, !isAccepted || answerIn(data) !== answerIn(new FormData(form)))
  if (isAccepted) return
  unsaved.set(form, true)
  showState(form, failureText(), true)
})

document.addEventListener('page:idle', () => {
  queued.clear()
  if (unsaved.size) saveSoon([...unsaved.values()].includes(true) ? retryMs : typingPauseMs)
})

document.addEventListener('page:update', () => {
  // Another window may have changed an answer, or made it final.
  for (const input of document.querySelectorAll('.question input:is([type=radio], [type=checkbox])')) {
    if (!unsaved.has(input.form)) input.checked = input.defaultChecked
  }
  // A run replaces the draft, even if the learner has typed on since.
  for (const field of editors()) if (field.value !== field.defaultValue) draftOf(field).text = null
})

// The list of what is unanswered must include what was just typed.
document.addEventListener(
  'beforetoggle',
  async ({ target, newState }) => {
    if (!target.matches('.leave-step') || newState !== 'open') return
    await saveAll()
    openTab(target.closest('form').action)
  },
  true,
)

document.addEventListener('click', async (event) => {
  const link = event.target.closest?.('a[href]:not([href^="#"], .reset, .edit, #sandbox *)')
  if (!link || event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey || !hasUnsaved()) return
  event.preventDefault()
  await saveAll()
  if (hasUnsaved()) setStatus('An answer on this page is not saved yet. Stay here until it is.')
  else location.assign(link.href)
})

document.addEventListener('countdown:tick', ({ detail: { seconds } }) => {
  if (seconds !== secondsLeft && seconds >= 0 && seconds <= finalSeconds) saveAll()
  secondsLeft = seconds
})

// The page that follows says that the work is saved, so this one stays if that is not true.
document.addEventListener('countdown:over', (event) => {
  if (!hasUnsaved()) return
  event.preventDefault()
  const text = 'Time is up. Your last changes on this page were not saved. Your other work is saved.'
  if (document.getElementById('status').textContent !== text) setStatus(text)
})

addEventListener('beforeunload', (event) => {
  if (!hasUnsaved()) return
  saveAll()
  event.preventDefault()
})
document.addEventListener('focusout', ({ target }) => target.matches?.('[data-code-url]') && saveEditor(target))
document.addEventListener('visibilitychange', saveAll)
setInterval(() => {
  for (const field of editors()) if (!draftOf(field).request) saveEditor(field)
}, editorIntervalMs)

// The learner can answer before this script has loaded.
for (const input of document.querySelectorAll('.autosave input:not([type=hidden])')) {
  const isChanged = input.type === 'text' ? input.value !== input.defaultValue : input.checked !== input.defaultChecked
  if (isChanged) markEdited(input.form, true)
}
saveAnswers()
