// A double click acts once, even if the response to the first click has put another button under the pointer.
const maxMs = 400
const maxPixels = 12

let last = { button: null, value: null, time: 0, x: 0, y: 0, scrolled: 0 }

const scrolled = () => scrollY + document.getElementById('text').scrollTop

// On touch screens `detail` is unreliable: it can miss a second tap, and it counts a quick tap on a neighbouring button.
document.addEventListener('click', (event) => {
  const button = event.target.closest?.('form[method=post] button, #main-button, .card-actions button')
  if (!button || event.detail === 0) return
  const isSameSpot = Math.hypot(event.clientX - last.x, event.clientY - last.y) < maxPixels
    && (button.id === 'main-button' || scrolled() === last.scrolled)
  const isRepeated = button === last.button && button.value === last.value
    ? event.detail > 1 || event.timeStamp - last.time < maxMs
    : event.detail > 1 && isSameSpot
  last = { button, value: button.value, time: event.timeStamp, x: event.clientX, y: event.clientY, scrolled: scrolled() }
  // Run empties the field, so a second click on it has nothing to repeat.
  if (isRepeated && !button.closest('.prompt')) event.preventDefault()
})

// After another option was chosen, the same button sends something new.
document.addEventListener('change', () => { last.button = null })

// Only the learner's own scrolling separates two clicks on the same spot.
document.addEventListener('page:update', () => { last.scrolled = scrolled() })

// A key that is held down submits once.
document.addEventListener('keydown', (event) => {
  if (event.repeat && event.key === 'Enter' && event.target.matches?.('button, input, #main-button')) event.preventDefault()
})
