// Keeps the values and real counterparts of a step's controls up to date, and the current try in view.
const byId = (id) => document.getElementById(id)

function showValues(controls) {
  for (const slider of controls.querySelectorAll('.slider')) {
    const { value } = slider.querySelector('[type=range]')
    slider.querySelector('[type=number]').value = value
    slider.querySelector('.shown-value').textContent = value
  }
  const data = new FormData(controls.form)
  const valueOf = (name) => data.get(`control-${name}`)
  for (const code of controls.querySelectorAll('.real code')) {
    const [name, value] = code.dataset.for?.split('=') ?? []
    code.hidden = name !== undefined && valueOf(name) !== value
    code.textContent = code.dataset.text.replace(/\$\{(\w+)\}/g, (whole, control) => valueOf(control) ?? whole)
  }
}

let shownSettings = byId('controls')?.dataset.settings

function update() {
  const controls = byId('controls')
  if (controls?.form && !controls.disabled) {
    // Going back to a try also moves the controls that the learner has changed since.
    if (controls.dataset.settings !== shownSettings) controls.form.reset()
    shownSettings = controls.dataset.settings
    showValues(controls)
  }
  const [list, row] = [byId('try-list'), document.querySelector('#tries tr.current')]
  if (row) list.scrollTop += row.getBoundingClientRect().bottom - list.getBoundingClientRect().bottom
}

document.addEventListener('input', (event) => event.target.closest('#controls') && showValues(byId('controls')))
document.addEventListener('page:update', update)
addEventListener('resize', update)
update()
