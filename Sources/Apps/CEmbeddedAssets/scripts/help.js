// Sends a learner's help request, and shows the reply when it arrives.
import { closeMenu } from './menu.js'
import { setStatus } from './status.js'

const pollMs = 2000

const byId = (id) => document.getElementById(id)
const region = byId('help')
const openRequest = () => region.querySelector('[data-source]')
const parse = (text) => new DOMParser().parseFromString(text, 'text/html')

let timer = 0
// Counts the forms that were sent, so that an earlier poll cannot overwrite their result.
let sent = 0

// Screen readers announce every change of the region, so an unchanged card stays.
function show(text) {
  const card = parse(text).querySelector('.help-card')
  if (card?.textContent === region.firstElementChild?.textContent) return
  const hadFocus = region.contains(document.activeElement)
  // The field keeps the text of an open request, which sending it again replaces.
  if (!card?.dataset.source && openRequest() && !byId('ask').open) byId('question').value = ''
  region.replaceChildren(...(card ? [card] : []))
  if (hadFocus) (card ?? byId('ask').querySelector('summary')).focus()
  // On a phone the page scrolls.
  if (card && card.getBoundingClientRect().top < 0) setStatus(`${byId('help-head').textContent}: see the top of the page.`)
}

function schedulePoll() {
  clearTimeout(timer)
  if (openRequest()) timer = setTimeout(poll, pollMs)
}

async function poll() {
  const before = sent
  try {
    const response = await fetch(openRequest().dataset.source)
    const text = await response.text()
    // The learner has signed out or left the class.
    if ([401, 403, 404].includes(response.status)) return
    if (response.ok && sent === before) show(text)
  } catch {
    // The server may be restarting.
  }
  schedulePoll()
}

async function send(form, submitter) {
  sent += 1
  const body = new URLSearchParams(new FormData(form, submitter))
  try {
    const response = await fetch(form.action, { method: 'POST', body, headers: { 'X-Fetched': '1' } })
    const text = await response.text()
    if (!response.ok) return setStatus(parse(text).querySelector('main p')?.textContent ?? 'The request failed. Try again.')
    sent += 1
    setStatus('', false)
    if (form.closest('#ask')) {
      closeMenu()
      byId('ask').querySelector('summary').focus()
    }
    show(text)
    schedulePoll()
  } catch {
    setStatus('The server is not responding. Try again when it is back.')
  }
}

if (region) {
  // In the capture phase, so that the form is not queued with the lab's inputs.
  document.addEventListener('submit', (event) => {
    if (!event.target.matches('[data-help]')) return
    event.preventDefault()
    send(event.target, event.submitter)
  }, true)
  byId('ask').addEventListener('toggle', () => {
    if (byId('ask').open) byId('question').focus()
  })
  schedulePoll()
}
