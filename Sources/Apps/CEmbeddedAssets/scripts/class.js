// Conveniences on all of the staff's pages.

// A notice is shown once, and not again after a reload.
const address = new URL(location.href)
if (address.searchParams.has('notice')) {
  address.searchParams.delete('notice')
  history.replaceState(history.state, '', address)
}

// Files beyond the limit are refused before they are sent.
document.addEventListener('change', ({ target: input }) => {
  if (!input.dataset.maxBytes) return
  const bytes = [...input.files].reduce((sum, file) => sum + file.size, 0)
  input.setCustomValidity(bytes > Number(input.dataset.maxBytes) ? input.dataset.refusal : '')
  input.reportValidity()
})

for (const field of document.querySelectorAll('.copyable input')) {
  const button = Object.assign(document.createElement('button'), { type: 'button', textContent: 'Copy' })
  button.addEventListener('click', () => {
    field.select()
    // The Clipboard API needs HTTPS.
    document.execCommand('copy')
    button.textContent = 'Copied'
    button.focus()
  })
  field.after(button)
}
