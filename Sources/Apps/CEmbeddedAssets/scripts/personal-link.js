// Shows the personal link with the origin that the browser uses, and adds a button that copies it.
const link = document.getElementById('own-link')

if (link) {
  link.textContent = link.href
  const button = Object.assign(document.createElement('button'), { type: 'button', textContent: 'Copy link' })
  button.addEventListener('click', () => {
    getSelection().selectAllChildren(link)
    // The Clipboard API needs HTTPS.
    document.execCommand('copy')
    button.textContent = 'Copied'
  })
  link.after(' ', button)
}
