// The status line. Screen readers announce it; others see it only if `isShown`.
const line = document.getElementById('status')

export function setStatus(text, isShown = true) {
  line.textContent = text
  line.classList.toggle('shown', isShown)
}

export const appendStatus = (text) => setStatus(`${line.textContent} ${text}`)
