// Follows a lab's file: when it has been saved, the learner's page in the frame changes, and so does everything around it.

const parts = ['head', 'controls', 'notice', 'view', 'notes']
const content = document.getElementById('content')
const pause = (milliseconds) => new Promise((wait) => setTimeout(wait, milliseconds))

// Replaces what differs. A frame stays while it shows the same page, and so does a field that has the focus.
async function update() {
  const text = await (await fetch(location.href)).text()
  const page = new DOMParser().parseFromString(text, 'text/html')
  for (const id of parts) {
    const old = document.getElementById(id)
    const fresh = page.getElementById(id)
    if (!old || !fresh || old.outerHTML === fresh.outerHTML) continue
    const frames = [old, fresh].map((part) => part.querySelector('iframe')?.getAttribute('src'))
    if (frames[0] && frames[0] === frames[1]) old.className = fresh.className
    else if (id === 'notice') Object.assign(old, { className: fresh.className, textContent: fresh.textContent })
    else if (id !== 'controls' || !old.contains(document.activeElement)) old.replaceWith(fresh)
  }
}

async function follow() {
  let { version, edition } = content.dataset
  while (true) {
    try {
      const now = await (await fetch(`/preview/version?seen=${version}`)).json()
      if (String(now.version) === version) continue
      version = String(now.version)
      if (String(now.edition) !== edition) {
        edition = String(now.edition)
        document.getElementById('frame')?.contentDocument.dispatchEvent(new Event('refresh'))
      }
      await update()
    } catch {
      const notice = document.getElementById('notice')
      notice.className = 'notice'
      notice.textContent = 'The preview server has stopped. Restart shardlab preview and this page will reconnect.'
      version = ''
      await pause(1000)
    }
  }
}

follow()
