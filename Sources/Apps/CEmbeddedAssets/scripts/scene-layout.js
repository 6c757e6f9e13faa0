// The server draws each scene in one layout, so requests name the one that fits the window.

// On a projector, the narrow layout is scaled up, which makes its labels larger.
export const narrowWindow = matchMedia(
  document.body.matches('.demo') ? 'all' : '(max-width: 760px), (max-width: 1100px) and (orientation: portrait)')

export const fitsWindow = svg => !svg.dataset.scene || svg.classList.contains('narrow') === narrowWindow.matches

/** Like `fetch`, for a response that contains scenes. */
export function fetchScenes(address, options = {}) {
  const headers = { ...options.headers, 'X-Scene-Layout': narrowWindow.matches ? 'narrow' : 'wide' }
  return fetch(address, { ...options, headers })
}

/** Shows a wide scene's headlines in its footer whenever that makes the drawing larger, and tells the style sheets a tall one's shape. */
export function keepFitted(panel) {
  const fit = () => {
    const tall = panel.querySelector('.scene.tall')?.viewBox.baseVal
    if (tall) document.documentElement.style.setProperty('--scene-ratio', tall.height / tall.width)
    if (tall) document.documentElement.style.setProperty('--drawing-height', `${tall.height}px`)
    const footer = panel.querySelector('.scene > .footer')
    const svg = footer?.parentElement
    const scale = box => {
      const [, , width, height] = box.split(' ')
      return Math.min(svg.parentElement.clientWidth / width, svg.parentElement.clientHeight / height)
    }
    if (!footer) return
    const hasFooter = scale(footer.dataset.with) > scale(footer.dataset.without)
    const box = hasFooter ? footer.dataset.with : footer.dataset.without
    svg.toggleAttribute('data-footer', hasFooter)
    if (svg.getAttribute('viewBox') !== box) svg.setAttribute('viewBox', box)
  }
  document.addEventListener('stage:change', fit)
  new ResizeObserver(fit).observe(panel)
  new MutationObserver(fit).observe(panel, { subtree: true, childList: true, attributeFilter: ['viewBox'] })
}
