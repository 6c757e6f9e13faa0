// Reads the files of a recording, which RecordedStep.swift describes.
// The body is not the demo's yet, so scenes follow the window, and not a projector.
import { narrowWindow } from './scene-layout.js'

export const entries = JSON.parse(document.getElementById('contents').dataset.steps)
export const fragmentOf = (entry) => `#${entry.lab}:${entry.number}`

// recording.js replaces the global one.
const download = fetch.bind(window)
const loaded = new Map()

/** A later export has replaced the files that this page knows. */
export class OutdatedError extends Error {}

async function read(name) {
  const response = await download(new URL(`data/${name}.gz`, import.meta.url))
  if (response.status === 404) throw new OutdatedError(`The recording no longer has ${response.url}.`)
  if (!response.ok) throw new Error(`The recording lacks ${response.url}.`)
  const bytes = new Uint8Array(await response.arrayBuffer())
  // Some hosts declare the compression, and the browser has then undone it.
  const isCompressed = bytes[0] === 0x1f && bytes[1] === 0x8b
  const { body } = new Response(bytes)
  return new Response(isCompressed ? body.pipeThrough(new DecompressionStream('gzip')) : body).text()
}

// The markers are those of PartialReply.swift.
const PART = /<!--part (\w+)-->(.*?)<!--end-->/gs

// For the files that are needed throughout a step.
async function readOnce(name) {
  if (!loaded.has(name)) loaded.set(name, await read(name))
  return loaded.get(name)
}

const viewsOf = (state) => state.views[narrowWindow.matches ? 'narrow' : 'wide']

/** The name of the view that an address asks for, such as `film?run=0`. */
export function viewName(address) {
  const { pathname, searchParams } = new URL(address, location.href)
  const isFilm = pathname.endsWith('/film')
  for (const name of ['mode', 'wait', ...(isFilm ? ['tab'] : [])]) searchParams.delete(name)
  return `${isFilm ? 'film' : 'page'}?${searchParams}`
}

/** A state of a recorded step. */
export class Position {
  /** The `data-version` with which it is shown. */
  version = null

  /** `index` is a state, or 'end' for the one in which the step has passed. */
  static async load(entry, index) {
    const step = JSON.parse(await readOnce(entry.file))
    return new Position(entry, step, index === 'end' ? step.end : index)
  }

  constructor(entry, step, index) {
    this.entry = entry
    this.step = step
    this.index = step.states[index] ? index : 0
    this.state = step.states[this.index]
    const detours = this.state.cards.map((card) => step.detours[card]).reverse()
    this.replies = new Map([...detours, this.state.replies].flatMap(Object.entries))
  }

  get views() {
    return viewsOf(this.state)
  }

  get fragment() {
    return fragmentOf(this.entry) + (this.index > 0 ? `/${this.index}` : '')
  }

  get isMistake() {
    return [...this.replies].some(([request, index]) => request.startsWith('mistake ') && index === this.index)
  }

  /** The name under which the reply to a form's data is recorded. */
  request(data) {
    const action = [data.get('do'), data.get('number')].filter(Boolean).join(' ')
    if (action === 'line') return `line ${data.get('line')}`
    if (data.get('do') === 'answer') return `${action} ${data.getAll('choice')}`
    const indices = (this.step.controls[action] ?? []).map(({ name, values }) => {
      const sent = data.get(`control-${name}`)
      // A slider may spell 0.50 as 0.5.
      return values.includes(sent) ? values.indexOf(sent) : values.findIndex((value) => Number(value) === Number(sent))
    })
    return [action, ...indices].join(' ')
  }

  /** Whether there are replies to an action, such as `answer 2`, with any values. */
  offers(action) {
    return [...this.replies.keys()].some((request) => request.startsWith(`${action} `))
  }

  /** Like the server, it shows the plain page if there is no such view. */
  async page(view) {
    const file = this.views[view] ?? this.views['page?']
    const firstFile = viewsOf(this.step.states[0])['page?']
    const first = await readOnce(firstFile)
    const parts = new Map([...first.matchAll(PART)].map(([, name, markup]) => [name, markup]))
    const markup = file === firstFile ? first : await read(file)
    return markup.replace(PART, (_, name, own) => own || parts.get(name))
  }

  async playback(view) {
    return this.views[view] && read(this.views[view])
  }
}
