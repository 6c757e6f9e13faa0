// Shows an image at full size above the page. Without this script, its link opens the file in a new tab.

function create(name, properties, ...children) {
  const element = Object.assign(document.createElement(name), properties)
  element.append(...children)
  return element
}

function show(link) {
  const { alt, className } = link.querySelector('img')
  const [width, height] = link.dataset.size.split(' ')
  const image = create('img', { src: link.href, alt, className, width, height })
  const view = create('div', { tabIndex: 0, role: 'group', ariaLabel: 'Image' }, image)
  const close = create('button', { className: 'small' }, 'Close')
  const caption = create('p', { lang: link.closest('[lang]').lang, ariaHidden: 'true' }, alt)
  const bar = create('div', {}, caption, close)
  const dialog = create('dialog', { className: 'image-viewer', ariaLabel: 'Image at full size' }, bar, view)
  dialog.addEventListener('click', ({ target }) => { if (target === dialog || target === close) dialog.close() })
  // The page's shortcuts would act behind the dialog.
  dialog.addEventListener('keydown', (event) => event.stopPropagation())
  dialog.addEventListener('close', () => dialog.remove())
  document.body.append(dialog)
  dialog.showModal()
}

document.addEventListener('click', (event) => {
  const link = event.target.closest?.('a.image-link')
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return
  event.preventDefault()
  show(link)
})
