// Sends the page's forms in the background, one after the other.
import { addToHistory, putBack, saveDraft, setUnanswered, shownCommand } from './command-field.js'
import { closeMenu } from './menu.js'
import { openTab, show } from './page.js'
import { completePage, partsHeader } from './partial.js'
import { watchServerQueue } from './server-queue.js'
import { fetchScenes } from './scene-layout.js'
import { appendStatus, setStatus } from './status.js'
import { reportUnsaved, saveDrafts, submitUnstoredAnswers } from './written.js'

const field = document.getElementById('command')
const content = document.getElementById('content')

// Inputs that have no response yet, in order. The first one is in flight.
const queue = []
let stopWatching = () => {}

document.addEventListener('submit', (event) => {
  const form = event.target
  if (form.method !== 'post' || event.defaultPrevented) return
  event.preventDefault()
  if (event.submitter?.id === 'stop') return stop(form.action)
  const data = new URLSearchParams(new FormData(form, event.submitter))
  // The page's version is added when the input is sent.
  data.delete('n')
  const typed = form === field.form ? field.value : undefined
  if (typed?.trim() === '') return
  const stepper = form.closest('.resize')?.id
  if (typed === undefined && !stepper && queue.some((input) => `${input.data}` === `${data}`)) return setStatus('Still running.')
  const command = form.classList.contains('line') ? shownCommand(form) : data.get('line')
  if (command) addToHistory(command)
  if (typed !== undefined) field.value = ''
  if (form.closest('#menu')) closeMenu()
  if (runsCommand(data)) answerChosenPredictions()
  if (commitsDrafts(data)) submitUnstoredAnswers()
  queue.push({ form, action: form.action, data, typed, stepper, isSceneAction: form.closest('#part-menus') !== null })
  queueChanged()
  if (queue.length === 1) sendQueue()
  else if (!stepper && !queue[0].form.matches('.autosave')) setStatus('Running. Your next input is queued.')
})

document.addEventListener('click', (event) => {
  const link = event.target.closest?.('.board nav a')
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return
  event.preventDefault()
  openTab(link.href)
})

// A learner who changes a blank of a line that has run means to run it again.
document.addEventListener('input', ({ target }) => target.closest('.line')?.querySelector('.again')?.setAttribute('open', ''))

const runsCommand = (data) => ['play', 'try', 'code'].includes(data.get('do')) || /^\s*([^:\s]|:\d|:(try|code)\b)/.test(data.get('line') ?? '')

// The server adds the drafts of written answers to the attempt before these inputs.
const commitsDrafts = (data) => ['check', 'next', 'give-up', 'commit'].includes(data.get('do'))
  || /^\s*:(check|next|give-up|write)\b/.test(data.get('line') ?? '')

// By field, the value that the server has refused, such as a word for a number.
const refused = new WeakMap()
document.addEventListener('page:update', () => {
  for (const input of document.querySelectorAll('[name=value][aria-invalid]')) refused.set(input, input.value)
})

// A prediction that was chosen counts even if the learner runs the experiment without pressing Answer.
// This excludes those with points, which the server asks for before the experiment.
function answerChosenPredictions() {
  for (const button of document.querySelectorAll('[data-kind=prediction] [value=answer]:enabled')) {
    const data = new FormData(button.form)
    const isQueued = queue.some((input) => input.data.get('do') === 'answer' && input.data.get('number') === data.get('number'))
    const isSkipped = button.closest('#text:not([data-all]) [data-view=folded]') !== null
    const input = button.form.querySelector('[name=value]')
    const isChosen = input ? input.value.trim() !== '' && input.value !== refused.get(input) : data.has('choice')
    if (isChosen && !isQueued && !isSkipped) button.form.requestSubmit(button)
  }
}

function queueChanged() {
  setUnanswered(queue.map((input) => input.typed))
  saveDraft()
}

async function sendQueue() {
  document.body.classList.add('busy')
  while (queue.length) {
    const before = currentContext()
    const isAccepted = await send(queue[0])
    document.dispatchEvent(new CustomEvent('input:sent', { detail: { ...queue[0], isAccepted } }))
    if (isAccepted) queue.shift()
    // The remaining inputs were meant for the page as it was.
    if (!isAccepted || currentContext() !== before) cancelQueue(queue.length - (isAccepted ? 0 : 1))
    queueChanged()
  }
  document.body.classList.remove('busy')
  document.dispatchEvent(new Event('page:idle'))
}

// The attempt, the step and the sandbox to which an input applies.
function currentContext() {
  return `${content.dataset.attempt} ${content.dataset.step} ${document.getElementById('side').className}`
}

// Returns whether the server accepted the input.
async function send({ action, data, typed, stepper, isSceneAction }) {
  if (stepper) {
    // Each click counts from the size that the one before it has left. At a limit, the button is gone.
    const button = document.querySelector(`#${stepper} [name=line]`)
    if (!button) return true
    data.set('line', button.value)
  }
  if ('exam' in content.dataset && commitsDrafts(data) && !await (await import('./exam.js')).saveEditors()) {
    setStatus('Your code is not saved yet. Try again when it is.')
    return false
  }
  const notice = setTimeout(() => {
    document.body.classList.add('running')
    if (queue.length === 1) setStatus('Running…')
  }, 700)
  if (commitsDrafts(data)) await saveDrafts()
  stopWatching = watchServerQueue(action)
  const body = new URLSearchParams([...data, ['n', content.dataset.version]])
  const lastEntry = () => document.getElementById('entries').lastElementChild
  const earlierEntry = lastEntry()
  try {
    const response = await fetchScenes(action, { method: 'POST', body, headers: { 'X-Fetched': '1', ...partsHeader() } })
    if (!show(completePage(await response.text()), { isSceneAction, isResize: Boolean(stepper), isTyped: typed !== undefined })) return false
    if (response.ok && commitsDrafts(data)) reportUnsaved()
    // A reload must not return to an earlier step or fill the command field again.
    if (location.href !== action) history.replaceState(null, '', action)
    // On a phone the page scrolls.
    const isWriting = document.activeElement.matches('[data-draft], .editor textarea')
    const hasOutput = typed !== undefined && (lastEntry() !== earlierEntry || earlierEntry?.id === '')
    if (response.ok && hasOutput && !isWriting) document.getElementById('shell').scrollIntoView({ block: 'nearest' })
    return response.ok
  } catch {
    setStatus('The server is not responding. Try again when it is back: your input will not run twice.')
    return false
  } finally {
    clearTimeout(notice)
    stopWatching()
    if (document.activeElement?.id === 'stop') field.focus({ preventScroll: true })
    document.body.classList.remove('running')
  }
}

// Skips the queue. If this page has sent the running input, the response to that input updates the page.
async function stop(action) {
  const isOwnInput = queue.length > 0
  const body = new URLSearchParams({ do: 'stop', n: content.dataset.version })
  stopWatching()
  setStatus('Stopping…')
  field.focus({ preventScroll: true })
  try {
    const text = await (await fetchScenes(action, { method: 'POST', body, headers: { 'X-Fetched': '1' } })).text()
    if (!isOwnInput && queue.length === 0) show(text)
  } catch {
    setStatus('The server is not responding. Try again when it is back.')
  }
}

function cancelQueue(unsentCount) {
  putBack(queue.splice(0).map((input) => input.typed))
  if (unsentCount > 0) appendStatus('Queued inputs were not sent.')
}
