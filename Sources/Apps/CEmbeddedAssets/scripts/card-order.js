// Decides which card of a step is the current one. The server says which actions are done,
// and the browser remembers the cards that the learner has left by a button.

const isDone = (card) => 'done' in card.dataset
const isRequired = (card) => ['task', 'question'].includes(card.dataset.kind)
export const isResult = (card) => card.dataset.kind === 'result'
// A card that is done stays open for its reply, for more tries or for an optional goal, until the learner continues.
export const isHeld = (card) => isDone(card) && 'reply' in card.dataset
// A new reply opens the card again.
const name = (card) => 'reply' in card.dataset ? `${card.id} ${card.dataset.reply}` : card.id

export class CardOrder {
  #key
  #step
  #left = new Set()

  // Only the last step of each lab is stored.
  constructor(lab, step) {
    this.#key = `cards ${lab}`
    this.#step = step
    try {
      const stored = JSON.parse(localStorage.getItem(this.#key))
      if (stored?.step === step) this.#left = new Set(stored.left)
    } catch {
      // Storage is disabled.
    }
  }

  hasLeft(card) { return this.#left.has(name(card)) }

  leave(cards) {
    if (cards.every((card) => this.hasLeft(card))) return
    for (const card of cards) this.#left.add(name(card))
    try {
      localStorage.setItem(this.#key, JSON.stringify({ step: this.#step, left: [...this.#left] }))
    } catch {
      // Storage is disabled or full.
    }
  }

  // The first card that still needs the learner, apart from results. Undefined if there is none.
  firstOpen(all) {
    const cards = all.filter((card) => !isResult(card))
    const isOpen = (card) => !isDone(card) && !this.hasLeft(card)
    const blocking = cards.findIndex((card) => isRequired(card) && isOpen(card))
    const reachable = blocking < 0 ? cards : cards.slice(0, blocking + 1)
    // A learner who types ahead is past the cards before that action. Answers say nothing about that.
    const reached = Math.max(0, reachable.findLastIndex((card) =>
      'started' in card.dataset || card.dataset.kind === 'task' && isDone(card)))
    this.leave(cards.slice(0, reached).filter((card) => card.dataset.kind === 'read'))
    // A reply stays even if its command has also solved a later task.
    const started = reachable.findLast((card) => 'started' in card.dataset)
    if (started && isHeld(started) && !this.hasLeft(started)) return started
    return reachable.slice(reached).find(isOpen) ?? cards.find((card) => isRequired(card) && !isDone(card))
  }
}
