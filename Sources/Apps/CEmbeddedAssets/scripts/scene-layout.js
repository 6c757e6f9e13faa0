// The server draws each scene in one layout, so requests name the one that fits the window.

// On a projector, the narrow layout is scaled up, which makes its labels larger.
export const narrowWindow = matchMedia(
  document.body.matches('.demo') ? 'all' : '(max-width: 760px), (max-width: 1100px) and (orientation: portrait)',
)

export const fitsWindow = (svg) => !svg.dataset.scene || svg.classList.contains('narrow') === narrowWindow.matches

/** Like `fetch`, for a response that contains scenes. */
export function fetchScenes(address, options = {}) {
  const headers = { ...options.headers, 'X-Scene-Layout': narrowWindow.matches ? 'narrow' : 'wide' }
  return fetch(address, { ...options, headers })
}

// A scene's smallest text has 12 units, and gets 11 px. A smaller window is probably zoomed in.
const fullWindow = matchMedia('(min-width: 1093px) and (min-height: 520px)')
const FULL_SCALE = 11.01 / 12
const SMALL_SCALE = 0.6
// A wide scene without its figures.
const BARE_BOX = '-4 -4 728 308'

// A wide scene can do without its figures. Other scenes have one view.
function viewsOf(svg) {
  const own = svg.dataset.box ?? svg.getAttribute('viewBox')
  return [own, !svg.matches('.tall, .narrow') && BARE_BOX].filter(Boolean).map((box) => {
    const [, , width, height] = box.split(' ').map(Number)
    return { box, width, height, isBare: box !== own }
  })
}

// The scale that a drawing keeps by scrolling. Only a full window scrolls sideways.
const leastScale = (container, views) =>
  fullWindow.matches ? FULL_SCALE : Math.min(SMALL_SCALE, container.offsetWidth / views.at(-1).width)

// The first view that is readable in the container's width.
const fullestView = (container, views) =>
  views.find(({ width }) => width * leastScale(container, views) <= container.offsetWidth) ?? views.at(-1)

/** The heights at which the drawing in `container` is readable: `least` without its figures, and `whole` with them. */
export function readableHeights(container) {
  const svg = container.querySelector(':scope > .scene')
  if (!svg) return null
  const views = viewsOf(svg)
  const height = (view) => Math.ceil(view.height * leastScale(container, views))
  return { least: height(views.at(-1)), whole: height(fullestView(container, views)) }
}

// The figures are left out only if that makes the drawing readable.
function fit(container) {
  const svg = container.querySelector(':scope > .scene')
  if (!svg) return
  const views = viewsOf(svg)
  const least = leastScale(container, views)
  const scale = (view) => Math.min(container.offsetWidth / view.width, container.offsetHeight / view.height)
  const view = views.find((each) => scale(each) >= least) ?? fullestView(container, views)
  svg.dataset.box = views[0].box
  svg.toggleAttribute('data-bare', view.isBare)
  if (svg.getAttribute('viewBox') !== view.box) svg.setAttribute('viewBox', view.box)
  container.style.setProperty('--least-width', fullWindow.matches ? `${view.width * least}px` : '0px')
  container.style.setProperty('--least-height', `${view.height * least}px`)
  if (!svg.matches('.tall')) return
  document.documentElement.style.setProperty('--scene-ratio', view.height / view.width)
  document.documentElement.style.setProperty('--drawing-height', `${view.height}px`)
}

/** Keeps the scene in the view that suits its panel, and tells the style sheets its shape. */
export function keepFitted(panel) {
  const refit = () => fit(panel.querySelector('#scene'))
  for (const type of ['stage:change', 'panes:change']) document.addEventListener(type, refit)
  new ResizeObserver(refit).observe(panel)
  new MutationObserver(refit).observe(panel, { subtree: true, childList: true, attributeFilter: ['viewBox'] })
}
