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

const rehearse = document.getElementById('rehearse')
const progress = rehearse?.querySelector('[role=status]')
rehearse?.addEventListener('submit', () => {
  progress.textContent = 'Rehearsing…'
})
// The Back button restores the page as it was left.
addEventListener('pageshow', () => progress?.replaceChildren())

// Plays the frames of a rehearsal.
const player = document.querySelector('#rehearsal .player')
const FRAME_MS = 350

if (player) {
  const frames = document.querySelectorAll('#rehearsal figure')
  const [button, slider] = player.children
  let timer = null

  const show = (shown) => {
    slider.value = shown
    for (const [index, frame] of frames.entries()) frame.hidden = index !== shown
  }
  const pause = () => {
    clearInterval(timer)
    timer = null
    button.textContent = 'Play'
  }
  const play = () => {
    if (slider.value === slider.max) show(0)
    button.textContent = 'Pause'
    timer = setInterval(() => (slider.value === slider.max ? pause() : show(slider.valueAsNumber + 1)), FRAME_MS)
  }

  button.addEventListener('click', () => (timer === null ? play() : pause()))
  slider.addEventListener('input', () => {
    pause()
    show(slider.valueAsNumber)
  })
  player.hidden = false
  if (!matchMedia('(prefers-reduced-motion: reduce)').matches) play()
}
