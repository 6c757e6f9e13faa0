// The entry point of a lab's page. Without it, each button submits its form and the browser loads the whole page.
// With it, forms are sent in the background and only the changed parts of the page are updated.
import './page.js'
import './command-field.js'
import './forms.js'
import './help.js'
import './countdown.js'
import './double-click.js'
import './driver-port.js'
import './shortcuts.js'
import './panes.js'
import './more-text.js'
import './stage.js'
