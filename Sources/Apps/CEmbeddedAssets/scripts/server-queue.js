// Tells the learner when their input is queued behind other learners' inputs.
import { setStatus } from './status.js'

const INTERVAL_MS = 2000

/** Polls the server until the returned function is called. */
export function watchServerQueue(pageAddress) {
  const address = new URL(pageAddress)
  address.pathname += '/queue'
  let shown = ''
  let timer = setTimeout(async function poll() {
    const message = await fetch(address).then((response) => (response.ok ? response.text() : '')).catch(() => '')
    if (timer === null) return
    if (message !== shown) setStatus(message || 'Running…')
    shown = message
    timer = setTimeout(poll, INTERVAL_MS)
  }, INTERVAL_MS)
  return () => {
    clearTimeout(timer)
    timer = null
  }
}
