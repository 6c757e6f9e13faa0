// Plays the frames of a wait or a fork.

import { fetchScenes } from './scene-layout.js'
import { reducedMotion } from './tween.js'

const STEADY_TOTAL_MS = 1400
const CHANGING_TOTAL_MS = 5000
const MAX_TOTAL_MS = 11500
const MAX_READING_MS = 8000
const MAX_PLAIN_MS = 400
const FIRST_MS = 400
const UNREAD_EVENT_MS = 450
const STILL_MS = 1200
const MIN_CAPTION_MS = 2000
const MS_PER_WORD = 200

/** Undoes RepeatedMarkup.swift. */
function expand(text) {
  const pieces = []
  let distance = 0
  for (const [piece, count, newDistance] of text.matchAll(/<(\d+)(?:,(\d+))?>|[^">]*[">]/g)) {
    if (newDistance) distance = Number(newDistance)
    if (!count) pieces.push(piece)
    for (let left = Number(count); left > 0; left -= 1) pieces.push(pieces.at(-distance))
  }
  return pieces.join('')
}

/** Loads a playback. If the server refuses, the result has only the `status`. */
export async function loadPlayback(address, signal) {
  const response = await fetchScenes(address, { signal })
  if (!response.ok) return { status: response.status }
  const parsed = new DOMParser().parseFromString(expand(await response.text()), 'text/html')
  const frames = Array.from(parsed.querySelectorAll('.frame'), ({ dataset, children: [svg, ...quantities] }) => ({
    time: Number(dataset.time), clock: dataset.clock, caption: dataset.caption, event: dataset.event, svg, quantities,
    decided: dataset.decided.split(' ').filter(Boolean), isSteady: 'steady' in dataset, isFailing: 'failing' in dataset,
  }))
  return { frames, chart: document.importNode(parsed.querySelector('.time-chart'), true) }
}

/** The start of a caption without its names and figures. */
const pattern = caption => caption.split(' ').filter(word => /^[a-z]{3,}[.,]?$/i.test(word)).slice(0, 4).join(' ')

const sum = numbers => numbers.reduce((total, number) => total + number, 0)

/** By frame, the time to read its event: failures first, no similar ones, and only as many as fit. */
function readingTimes(frames) {
  const times = new Map()
  const seen = new Set()
  for (const frame of ['failure', 'normal'].flatMap(kind => frames.filter(({ event }) => event === kind))) {
    const time = 400 + MS_PER_WORD * frame.caption.split(' ').length
    if (seen.has(pattern(frame.caption)) || sum([time, ...times.values()]) > MAX_READING_MS) continue
    seen.add(pattern(frame.caption))
    times.set(frame, time)
  }
  return times
}

/** How long each frame stays. Frames in which nothing happens pass quickly. */
export function durations(frames) {
  const reading = readingTimes(frames)
  const share = total => Math.min(total / frames.length, MAX_PLAIN_MS)
  const others = frames.map((frame, index) => {
    if (frame.event) return reading.has(frame) ? 0 : UNREAD_EVENT_MS
    return index === 0 ? FIRST_MS : share(frame.isSteady ? STEADY_TOTAL_MS : CHANGING_TOTAL_MS)
  })
  const scale = Math.min(1, (MAX_TOTAL_MS - sum([...reading.values()])) / sum(others))
  return frames.map((frame, index) => reading.get(frame) ?? others[index] * scale)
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
    this.#timer = setTimeout(() => this.#advance(next, Math.min(this.#durations[next], MAX_PLAIN_MS)), stay)
  }

  #show(index, milliseconds) {
    this.index = index
    this.#moveSlider()
    // The caption of a short event stays for the next frames. A still has stayed long enough.
    const frame = this.frames[index]
    const isAnimated = this.isPlaying && index < this.last && !reducedMotion.matches
    const told = isAnimated ? this.frames.findLast(({ event }, place) => place <= index && event) : null
    const isRecent = told && sum(this.#durations.slice(this.frames.indexOf(told), index)) < MIN_CAPTION_MS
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
