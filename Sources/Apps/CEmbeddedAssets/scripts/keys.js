// Uploads an export as soon as it is chosen, unless it is too large.
const form = document.getElementById('upload')

if (form) {
  form.querySelector('button').hidden = true
  form.addEventListener('change', ({ target: input }) => {
    if (input.files.length === 0) return
    const isTooLarge = input.files[0].size > Number(input.dataset.maxBytes)
    const status = form.querySelector('[role=status]')
    status.textContent = isTooLarge ? input.dataset.refusal : 'Reading the file…'
    status.classList.toggle('error', isTooLarge)
    if (!isTooLarge) form.submit()
  })
}
