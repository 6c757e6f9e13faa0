// Many systems hide scroll bars, so a button says when the step's text continues below the tasks.
const button = document.getElementById('more-text')
const text = () => document.getElementById('text')

function update() {
  // The folded extras at the end do not count.
  const end = document.getElementById('extras') ?? text().lastElementChild
  button.hidden = end.getBoundingClientRect().top < text().getBoundingClientRect().bottom + 16
}

button.addEventListener('mousedown', (event) => event.preventDefault())
button.addEventListener('click', () => {
  const behavior = matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth'
  text().scrollBy({ top: text().clientHeight * 0.7, behavior })
})
for (const type of ['scroll', 'toggle', 'page:update']) document.addEventListener(type, update, true)
new ResizeObserver(update).observe(document.getElementById('reading'))
