// The entry point of a lab's page. Without it, each button submits its form and the browser loads the whole page.
// With it, forms are sent in the background and only the changed parts of the page are updated.
import './page.js'
import './command-field.js'
import './forms.js'
import './countdown.js'
import './double-click.js'
import './dragging.js'
import './shortcuts.js'
import './spotlight.js'
import './panes.js'
import './tasks.js'
import './tries.js'
import './written.js'
import './cards.js'
import './stage.js'

if (document.getElementById('driver-port')) import('./driver-port.js')
if (document.querySelector('[data-exam]')) import('./exam.js')

// Few scenes have handles. They are hidden until their script has loaded.
const loadHandles = () => document.querySelector('#scene .handle') && import('./handles.js')
for (const type of ['stage:change', 'page:update']) document.addEventListener(type, loadHandles)
loadHandles()

// A first page has no chart, and is smaller without the script of their cursor.
const loadCharts = () => setTimeout(() => document.querySelector('.plot-box') && import('./charts.js'))
for (const type of ['stage:change', 'page:update']) document.addEventListener(type, loadCharts)
loadCharts()

const loadRequests = () => document.querySelector('#scene-tabs, #scene .view') && import('./requests.js')
document.addEventListener('stage:change', loadRequests)
loadRequests()
