// Keys for grading written answers. They work in the points field, where letters have no other use.
const points = document.getElementById('grading').elements.points
const relations = { j: 'next', k: 'prev' }

points.select()
points.addEventListener('keydown', (event) => {
  const relation = relations[event.key.toLowerCase()]
  if (!relation || event.altKey || event.ctrlKey || event.metaKey) return
  event.preventDefault()
  document.querySelector(`a[rel=${relation}]`)?.click()
})
