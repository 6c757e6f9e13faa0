// While a playback runs, the tasks show the frame on screen instead of the end.
import { viewing } from './stage.js'

const rows = () => [...document.querySelectorAll('#task-list > li')]

// The state of each task before the last input, by id.
let earlier = new Map()

// What the server sent, while the page shows something else.
let present = null

const read = () => new Map(rows().map((row) => [row.id, {
  holds: row.classList.contains('holds'),
  text: row.querySelector('.quantity')?.firstChild.textContent,
  progress: row.querySelector('.meter')?.value ?? 0,
}]))

function write(row, { holds, text, progress }) {
  row.classList.toggle('holds', holds)
  row.querySelector('.mark').setAttribute('aria-label', holds ? 'Done' : 'To do')
  const sentence = row.querySelector('.quantity')?.firstChild
  if (sentence && text && sentence.textContent !== text) sentence.textContent = text
  row.querySelector('.meter')?.setAttribute('value', progress)
}

function restore() {
  if (present) for (const row of rows()) write(row, present.get(row.id))
  present = null
  document.getElementById('tasks')?.classList.remove('in-playback')
}

function follow() {
  if (!viewing.frame && !viewing.isUnfinished) return restore()
  present ??= read()
  const quantities = [...viewing.frame?.quantities ?? []]
  for (const row of rows()) {
    const index = quantities.findIndex(({ dataset }) => dataset.label === row.querySelector('.quantity')?.dataset.label)
    const [end, start] = [present.get(row.id), earlier.get(row.id) ?? present.get(row.id)]
    const [quantity] = index < 0 ? [] : quantities.splice(index, 1)
    write(row, quantity
      ? { holds: (start.holds || end.holds) && 'met' in quantity.dataset, text: quantity.textContent, progress: quantity.value }
      : start)
  }
  document.getElementById('tasks')?.classList.add('in-playback')
}

document.addEventListener('page:before-update', () => {
  restore()
  earlier = read()
})
document.addEventListener('stage:change', follow)
