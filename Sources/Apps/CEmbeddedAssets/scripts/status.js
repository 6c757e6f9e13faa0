// The status line. Screen readers announce it; others see it only if `isShown`.
const line = document.getElementById('status')

export function setStatus(text, isShown = true) {
  line.textContent = text
  line.classList.toggle('shown', isShown)
}

export const appendStatus = (text) => setStatus(`${line.textContent} ${text}`)

// Screen readers also announce the scene's sentence, once a playback has come to rest. Its slider reads it out itself.
const caption = document.getElementById('caption')
let announced = caption?.textContent

document.addEventListener('stage:change', () => {
  const isAtRest = caption.closest('[data-state=now], [data-state=paused]') !== null
  const isLive = isAtRest && !document.activeElement.matches('#timeline input')
  caption.setAttribute('aria-live', isLive ? 'polite' : 'off')
  if (!isLive || caption.textContent === announced) return
  announced = caption.textContent
  caption.replaceChildren(...caption.cloneNode(true).childNodes)
})
