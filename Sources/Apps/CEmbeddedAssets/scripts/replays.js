// Updates the progress of replays or of a pack's check, and loads the results when they are ready.
import { morph } from './morph.js'

const POLL_MS = 1000
const meter = document.getElementById('replays')

async function poll() {
  try {
    const response = await fetch(meter.dataset.source)
    const markup = await response.text()
    // The page itself explains a refusal, such as an expired session.
    if (response.ok ? markup === '' : response.status < 500) return location.reload()
    if (response.ok) {
      const fresh = meter.cloneNode()
      fresh.innerHTML = markup
      morph(meter, fresh)
    }
  } catch {
    // The server is restarting, and will continue the work.
  }
  setTimeout(poll, POLL_MS)
}

setTimeout(poll, POLL_MS)
