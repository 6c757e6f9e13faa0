// Copies code blocks, and expands the section that contains a link's target.

const confirmationMs = 2000

async function copy(code) {
  try {
    await navigator.clipboard.writeText(code.textContent.trimEnd())
    return true
  } catch {
    // The Clipboard API needs HTTPS. If this fails too, the code is at least selected.
    getSelection().selectAllChildren(code)
    return document.execCommand('copy')
  }
}

function unfold(fragment) {
  let part = document.getElementById(decodeURIComponent(fragment.slice(1)))
  while ((part = part?.parentElement?.closest('details'))) part.open = true
}

document.addEventListener('click', async ({ target }) => {
  const link = target.closest?.('a[href^="#"]')
  if (link) unfold(link.getAttribute('href'))
  const button = target.closest?.('.copy-code')
  if (!button) return
  button.textContent = await copy(button.parentElement.querySelector('code')) ? 'Copied' : 'Selected'
  setTimeout(() => { button.textContent = 'Copy' }, confirmationMs)
})
