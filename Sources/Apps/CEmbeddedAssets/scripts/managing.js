// Conveniences for a class's labs, extensions and settings. The forms also work without them.
const all = (selector, root = document) => [...root.querySelectorAll(selector)]
const create = (name, properties) => Object.assign(document.createElement(name), properties)

function offerTimeZone() {
  const canonical = (timeZone) => new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone
  const zone = canonical()
  for (const field of all('[data-browser-zone]')) field.value = zone
  const offer = document.querySelector('.zone-offer')
  if (!offer) return
  offer.querySelector('b').textContent = zone
  offer.hidden = canonical(offer.dataset.classZone) === zone
}

function addNameFilter(picker) {
  const folded = (text) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()
  const filter = create('input', { type: 'search', placeholder: 'Filter by name', ariaLabel: 'Filter by name' })
  filter.addEventListener('input', () => {
    // Those who are chosen stay in sight.
    for (const label of picker.children) {
      label.hidden = !label.control.checked && !folded(label.textContent).includes(folded(filter.value))
    }
  })
  filter.addEventListener('keydown', (event) => { if (event.key === 'Enter') event.preventDefault() })
  picker.before(filter)
}

// A lab that is in several courses has its controls in the first, and a field with the course that has assigned it.
function controlsOf(form, lab) {
  const box = all('[name=lab]', form).find(({ value }) => value === lab)
  const home = box.closest('.lab-group').dataset.course
  return { box, home, due: form.elements[`due-${lab}`], course: form.elements[`course-of-${lab}`] ?? { value: '' } }
}

function describeDate({ box, due }) {
  if (!box.checked) return 'Not selected'
  const date = new Date(`${due.value}Z`)
  if (Number.isNaN(date.getTime())) return 'No due date'
  const [weekday, day, month, year] = date.toUTCString().split(/,? /)
  return `Due ${weekday} ${Number(day)} ${month} ${year}, ${due.value.slice(-5)}`
}

// Gives a course a checkbox for all of its labs, and copies its deadline to them as it is typed. Neither changes a lab
// that is assigned through another course.
function connectCourse(form, group) {
  const id = group.dataset.course
  const labs = all('[data-lab]', group).map((row) => ({ row, ...controlsOf(form, row.dataset.lab) }))
  const select = ({ box, course }) => {
    box.checked = true
    course.value = id
  }
  const heading = group.querySelector('h2')
  const allBox = create('input', { type: 'checkbox', ariaLabel: `All labs of ${heading.textContent}` })
  heading.before(allBox)
  allBox.addEventListener('change', () => {
    for (const lab of labs) {
      if (allBox.checked && !lab.box.checked) select(lab)
      if (!allBox.checked && (lab.course.value || lab.home) === id) lab.box.checked = false
    }
  })
  for (const { box, due, course } of labs.filter(({ home }) => home === id)) {
    for (const field of [box, due]) field.addEventListener('change', () => { course.value = id })
  }

  const common = group.querySelector('.due input')
  const copyDeadline = () => {
    if (!common.value) return
    const own = labs.filter(({ box, course }) => !box.checked || ['', id].includes(course.value))
    const selected = own.filter(({ box }) => box.checked)
    for (const lab of selected.length ? selected : own) {
      select(lab)
      lab.due.value = common.value
    }
  }
  // The labs' own fields are sent instead, so that one of them can still be changed.
  common.removeAttribute('name')
  common.addEventListener('change', copyDeadline)
  copyDeadline()

  const update = () => {
    allBox.checked = labs.every(({ box }) => box.checked)
    allBox.indeterminate = !allBox.checked && labs.some(({ box }) => box.checked)
    for (const lab of labs) {
      lab.due.disabled = !lab.box.checked
      lab.row.querySelector('.repeated-date')?.replaceChildren(describeDate(lab))
    }
  }
  form.addEventListener('change', update)
  update()
}

function addSelectionButtons(form) {
  const button = (textContent, checked) => create('button', {
    type: 'button',
    textContent,
    onclick() {
      // Selecting all labs must not make the puzzles graded.
      for (const box of all('[name=lab]', form)) box.checked = checked && (box.checked || !box.closest('[data-puzzle]'))
      form.dispatchEvent(new Event('change'))
    },
  })
  const buttons = create('p', { className: 'buttons selection' })
  buttons.append(button('Select all', true), button('Select none', false))
  form.querySelector('.lab-group').before(buttons)
}

function showMinutes(form) {
  const minutes = all('[data-minutes]:has(:checked)', form).reduce((sum, row) => sum + Number(row.dataset.minutes), 0)
  form.querySelector('#total-minutes b').textContent = `${minutes} min`
}

// A lab that is ticked gets the next position, and one that gets a position is ticked.
function connectPositions(form) {
  const positions = all('li [type=number]', form)
  for (const position of positions) {
    const box = position.closest('li').querySelector('[name=lab]')
    box.addEventListener('change', () => {
      position.value = box.checked ? Math.max(...positions.map(({ value }) => Number(value))) + 1 : ''
    })
    position.addEventListener('input', () => { box.checked ||= position.value !== '' })
  }
}

const labsForm = document.getElementById('labs')
if (labsForm) addSelectionButtons(labsForm)
labsForm?.addEventListener('change', () => showMinutes(labsForm))
for (const group of all('#labs .lab-group')) connectCourse(labsForm, group)
for (const form of all('#bulk-rules')) connectPositions(form)
for (const picker of all('.picker')) addNameFilter(picker)
offerTimeZone()
