// The server draws each scene in one layout, so requests name the one that fits the window.

export const narrowWindow = matchMedia('(max-width: 760px), (max-width: 1100px) and (orientation: portrait)')

export const fitsWindow = svg => !svg.dataset.scene || svg.classList.contains('narrow') === narrowWindow.matches

/** Like `fetch`, for a response that contains scenes. */
export function fetchScenes(address, options = {}) {
  const headers = { ...options.headers, 'X-Scene-Layout': narrowWindow.matches ? 'narrow' : 'wide' }
  return fetch(address, { ...options, headers })
}
