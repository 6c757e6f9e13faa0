// The entry point of every page. All pages also work without scripts.
import './images.js'
import './menu.js'
import './prose.js'

document.getElementById('print')?.addEventListener('click', () => print())
