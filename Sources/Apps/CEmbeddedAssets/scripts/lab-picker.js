// Conveniences for choosing labs: a filter, a button for a whole course, and a summary. The form also works without them.
const all = (selector, root = document) => [...root.querySelectorAll(selector)]
const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`
const [list, filter, summary, addButton] = ['content', 'filter', 'summary', 'add'].map((id) => document.getElementById(id))
const [hint, addLabel] = [summary.textContent, addButton.textContent]
const boxes = all('[name=lab]')
const courses = all('section').map((section) => ({
  section,
  boxes: all('[name=lab]', section),
  button: section.querySelector('.course button'),
  link: document.querySelector(`nav [href="#${section.id}"]`),
}))
const shownBoxes = (course) => course.boxes.filter((box) => !box.closest('li').hidden)

// A lab can be in several courses.
function setChecked({ value }, isChecked) {
  for (const box of boxes) if (box.value === value) box.checked = isChecked
}

function describe(chosen) {
  const sum = (name) => chosen.reduce((total, box) => total + Number(box.dataset[name]), 0)
  const [hours, minutes] = [Math.floor(sum('minutes') / 60), sum('minutes') % 60]
  const duration = [hours && `${hours} h`, minutes && `${minutes} min`].filter(Boolean).join(' ')
  const subject = chosen.length === 1 ? chosen[0].labels[0].querySelector('b').textContent : counted(chosen.length, 'lab')
  return [subject, counted(sum('points'), 'point'), duration].filter(Boolean).join(' · ')
}

function update() {
  const chosen = [...new Map(boxes.filter((box) => box.checked).map((box) => [box.value, box])).values()]
  summary.textContent = chosen.length ? describe(chosen) : hint
  summary.className = chosen.length ? 'chosen' : ''
  addButton.disabled = !chosen.length
  addButton.textContent = chosen.length && chosen[0].type === 'checkbox' ? `Add ${counted(chosen.length, 'lab')}` : addLabel
  for (const course of courses) {
    const count = course.boxes.filter((box) => box.checked).length
    const label = course.link.querySelector('.count')
    label.textContent = count ? `${count}/${course.boxes.length}` : course.boxes.length
    label.classList.toggle('chosen', count > 0)
    if (course.button) course.button.textContent = shownBoxes(course).every((box) => box.checked) ? 'Clear' : 'Select all'
  }
}

function markCurrentCourse() {
  const current = courses.find(({ section }) => section.offsetTop + section.offsetHeight > list.scrollTop + 60 && !section.hidden)
  for (const course of courses) course.link.ariaCurrent = course === current ? 'true' : null
}

function applyFilter() {
  const folded = (text) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()
  const words = folded(filter.value).split(/\s+/)
  for (const course of courses) {
    for (const box of course.boxes) {
      const text = folded(`${course.section.querySelector('h2').textContent} ${box.labels[0].textContent} ${box.value}`)
      box.closest('li').hidden = !words.every((word) => text.includes(word))
    }
    course.section.hidden = course.link.hidden = !shownBoxes(course).length
  }
  document.getElementById('no-labs').hidden = courses.some(({ section }) => !section.hidden)
  update()
  markCurrentCourse()
}

for (const course of courses) {
  // Following the link would also scroll the platform's page, and add to its history.
  course.link.addEventListener('click', (event) => {
    event.preventDefault()
    list.scrollTop = course.section.offsetTop
    shownBoxes(course)[0].focus({ preventScroll: true })
  })
  if (!course.button) continue
  course.button.hidden = false
  course.button.addEventListener('click', () => {
    const isChecked = !shownBoxes(course).every((box) => box.checked)
    for (const box of shownBoxes(course)) setChecked(box, isChecked)
    update()
  })
}
list.addEventListener('change', ({ target }) => {
  if (target.type === 'checkbox') setChecked(target, target.checked)
  update()
})
list.addEventListener('scroll', markCurrentCourse)
filter.addEventListener('input', applyFilter)
filter.addEventListener('keydown', (event) => { if (event.key === 'Enter') event.preventDefault() })
filter.hidden = false
applyFilter()
