// The entry point of every page. All pages also work without scripts.
import './images.js'
import './menu.js'
import './personal-link.js'
import './prose.js'

document.getElementById('print')?.addEventListener('click', () => print())

// Up to version 0.7.0, card progress was stored with the learner's name.
try {
  for (const [key, value] of Object.entries(localStorage)) {
    if (key.startsWith('cards /') && !value.includes('person:')) localStorage.removeItem(key)
  }
} catch {
  // Storage is disabled.
}
