// Plays the frames of a wait or a fork.

import { fetchScenes } from './scene-layout.js'
import { reducedMotion } from './tween.js'

const PLAIN_TOTAL_MS = 6000
const PLAIN_MS = { min: 110, max: 400 }
const REPEATED_EVENT_MS = 450
const STILL_MS = 1200
const MIN_CAPTION_MS = 2000
const MS_PER_WORD = 240

/** Loads a playback; null if there is none any more. */
export async function loadPlayback(address, signal) {
  const response = await fetchScenes(address, { signal })
  if (!response.ok) return null
  const parsed = new DOMParser().parseFromString(await response.text(), 'text/html')
  const frames = Array.from(parsed.querySelectorAll('.frame'), ({ dataset, children: [svg, ...quantities] }) => ({
    time: Number(dataset.time), clock: dataset.clock, caption: dataset.caption, event: dataset.event, svg, quantities,
    decided: dataset.decided.split(' ').filter(Boolean),
  }))
  return { frames, chart: document.importNode(parsed.querySelector('.time-chart'), true) }
}

/** The start of a caption without its names and figures. */
const pattern = caption => caption.split(' ').filter(word => /^[a-z]{3,}[.,]?$/i.test(word)).slice(0, 4).join(' ')

/** How long each frame stays. An event stays long enough to be read, unless a similar one came before. */
function durations(frames) {
  const plain = Math.min(Math.max(PLAIN_TOTAL_MS / frames.length, PLAIN_MS.min), PLAIN_MS.max)
  const seen = new Set()
  return frames.map(({ event, caption }, index) => {
    if (!event) return index === 0 ? 500 : plain
    if (seen.has(pattern(caption))) return REPEATED_EVENT_MS
    seen.add(pattern(caption))
    return 600 + MS_PER_WORD * caption.split(' ').length
  })
}

export class Player {
  index = 0
  isPlaying = false
  #timer = 0
  #durations
  #view

  /** `view` has `show(frame, milliseconds)`, `changed()` and `ended()`. */
  constructor({ frames, chart }, view) {
    this.frames = frames
    this.chart = chart
    this.#view = view
    this.#durations = durations(frames)
    this.slider = chart.querySelector('input')
    this.slider.addEventListener('input', () => this.#drag())
    this.slider.addEventListener('keydown', event => this.#key(event))
  }

  get last() { return this.frames.length - 1 }

  play() {
    this.isPlaying = true
    if (this.index >= this.last) this.index = 0
    this.#view.changed()
    this.#advance(this.index, 0, true)
  }

  pause() {
    clearTimeout(this.#timer)
    this.isPlaying = false
    this.#view.changed()
  }

  seek(index, milliseconds = 200) {
    this.pause()
    this.#show(Math.min(Math.max(index, 0), this.last), milliseconds)
  }

  /** Shows the last frame that is not after `time`. */
  seekTime(time) { this.seek(this.frames.findLastIndex(frame => frame.time <= time), 0) }

  nextEvent() {
    const index = this.frames.findIndex((frame, place) => place > this.index && frame.event)
    this.seek(index < 0 ? this.last : index)
  }

  previousEvent() { this.seek(this.frames.findLastIndex((frame, place) => place < this.index && frame.event)) }

  /** Puts the slider at the end, without showing a frame. */
  rest() {
    this.pause()
    this.index = this.last
    this.#moveSlider()
  }

  /** Whether a frame is the first to show the result of a prediction. */
  #decides(index) { return index > 0 && this.frames[index].decided.length > this.frames[index - 1].decided.length }

  #advance(index, milliseconds, isResuming = false) {
    this.#show(index, milliseconds)
    if (!isResuming && index < this.last && this.#decides(index)) return this.pause()
    const isStills = reducedMotion.matches
    const stay = isStills ? Math.max(this.#durations[index], STILL_MS) : this.#durations[index]
    if (index === this.last) {
      this.#timer = setTimeout(() => { this.pause(); this.#view.ended() }, stay)
      return
    }
    let next = index + 1
    // Stills show every event, but only a few of the frames between them.
    while (isStills && next < this.last && next < index + 8 && !this.frames[next].event && !this.#decides(next)) next += 1
    this.#timer = setTimeout(() => this.#advance(next, Math.min(this.#durations[next], PLAIN_MS.max)), stay)
  }

  #show(index, milliseconds) {
    this.index = index
    this.#moveSlider()
    // The caption of a short event stays for the next frames.
    const frame = this.frames[index]
    const told = this.isPlaying && index < this.last ? this.frames.findLast(({ event }, place) => place <= index && event) : null
    const isRecent = told && this.#durations.slice(this.frames.indexOf(told), index).reduce((sum, ms) => sum + ms, 0) < MIN_CAPTION_MS
    this.#view.show(isRecent ? { ...frame, caption: told.caption, event: told.event } : frame, milliseconds)
  }

  #moveSlider() {
    const frame = this.frames[this.index]
    this.slider.value = this.index === this.last ? this.slider.max : frame.time - this.frames[0].time
    this.slider.setAttribute('aria-valuetext', `${frame.clock}. ${frame.caption}`)
  }

  #drag() {
    const { value } = this.slider
    const distance = frame => Math.abs(frame.time - this.frames[0].time - value)
    const nearest = this.frames.reduce((best, frame) => distance(frame) <= distance(best) ? frame : best)
    this.seek(this.frames.indexOf(nearest), 80)
    this.slider.value = value
  }

  #key(event) {
    const target = {
      ArrowLeft: this.index - 1, ArrowDown: this.index - 1, ArrowRight: this.index + 1, ArrowUp: this.index + 1,
      Home: 0, End: this.last,
    }[event.key]
    if (target === undefined) return
    event.preventDefault()
    this.seek(target)
  }
}
