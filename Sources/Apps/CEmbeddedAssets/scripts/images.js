// Shows an image at full size above the page. Without this script, its link opens the file in a new tab.

// In a narrower window, an image that fits is no larger than in the text.
const minFitWidth = 700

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
  const zoom = create('button', { className: 'small', hidden: width < innerWidth - 24 })
  const bar = create('div', {}, caption, zoom, close)
  const dialog = create('dialog', { className: 'image-viewer', ariaLabel: 'Image at full size' }, bar, view)
  const fit = (isOn) => { zoom.textContent = dialog.classList.toggle('fit', isOn) ? 'Actual size' : 'Fit to window' }
  fit(innerWidth >= minFitWidth)
  zoom.addEventListener('click', () => fit(!dialog.classList.contains('fit')))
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
