// Updates the page when commands have arrived on the driver port.
import { show } from './page.js'
import { fetchScenes } from './scene-layout.js'

const content = document.getElementById('content')
const note = () => document.getElementById('driver-port')
const isBusy = () => document.body.classList.contains('busy')

async function poll() {
  const status = await (await fetch('/driver-port')).json()
  const isConnected = status.page === note().dataset.page
  note().classList.toggle('elsewhere', !isConnected)
  if (!isConnected || `${status.batches}` === note().dataset.batches || isBusy()) return
  const version = content.dataset.version
  const response = await fetchScenes(location.href)
  const text = await response.text()
  // The response to an input that was sent meanwhile is more recent.
  if (response.ok && !isBusy() && content.dataset.version === version) show(text)
}

async function keepPolling() {
  try {
    if (!document.hidden) await poll()
  } catch {
    // The server may be restarting.
  }
  setTimeout(keepPolling, 500)
}

keepPolling()
