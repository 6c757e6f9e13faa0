// Shows a step one card at a time. `data-view` of a card is 'current', 'folded', 'reopened', 'context' or 'later'.
import { CardOrder, isHeld, isResult } from './card-order.js'
import { grow } from './growing.js'
import { resume, skipToEnd, viewing, watchAgain } from './stage.js'

const MIN_REPLY_HEIGHT = 88
// The first of these that is shown is the primary button. Without any, it is the main one below the tasks.
const PRIMARY = [
  '[data-untried] #controls [value=try]',
  '[aria-current=step] [value=answer]',
  '.lab:not(.demo) [aria-current=step] .card-actions .main',
  '.lab:not(.demo) [aria-current=step] :is(.next, .main)',
  '.lab:not(.demo) main:has([aria-current=step] .editor-link) [value=code]',
]

const byId = (id) => document.getElementById(id)
const cards = () => [...document.querySelectorAll('#text[data-cards] .step-card')]
const isDemo = document.body.matches('.demo')
const progress = () => byId('text').querySelectorAll('[data-done], .line.ran, #debrief').length
const breaksConstraint = () => byId('constraints')?.matches('.broken')
const awaitsContinue = (card) => ['read', 'result'].includes(card.dataset.kind) || isHeld(card)
const lastReply = (card) => [...card.querySelectorAll('.line-reply')].at(-1)
const isInCards = (element) => element.closest?.('#cards, #next-card') != null
// A response must not hide the field in which the learner is typing, scroll it away or take its focus.
const writingCard = () => document.activeElement.closest('.step-card:has([data-draft]:focus)')

let showsAll = false
try {
  showsAll = localStorage.getItem('cards') === 'all'
} catch {
  // Storage is disabled.
}

// `open` is the card whose action is due, and `current` may be a result that is shown before it.
export let step = { text: null }

// Whether the learner's last action was in the cards or the scene. Safari does not focus a button that is tapped.
let isPressed = false

let Order = CardOrder
const resizing = new ResizeObserver(() => step.current && !showsAll && enter(step.current, false, true))

function beginStep(text) {
  const { learner, attempt, step: number } = byId('content').dataset
  const lab = new URL(text.dataset.cards, location.origin)
  for (const name of ['scene', 'tab']) lab.searchParams.delete(name)
  const order = new Order(lab.pathname + lab.search, `${learner} ${attempt} ${number}`)
  // Advice below the tasks makes the pane shorter.
  resizing.disconnect()
  resizing.observe(text)
  step = { text, order, reopened: new Set(), listsEarlier: false, open: undefined, current: null, progress: progress() }
}

// One line that stands for a card.
function title(card, isFolded) {
  const line = (part) => part?.textContent.trim().replace(/\s+/g, ' ')
  const words = (selector) => line(card.querySelector(`.card-body ${selector}`))
  if (isResult(card)) {
    const [predicted, actual] = [`You predicted: ${words('.comparison dd')}`, `What happened: ${words('.comparison > :last-child dd')}`]
    return { right: predicted, wrong: `${predicted}\n${actual}`, skipped: actual }[card.dataset.outcome]
  }
  if (!isFolded && card.querySelector('.question, .waiting-question')) return card.querySelector('[data-predict]') ? 'a prediction' : 'a question'
  const answer = [...card.querySelectorAll('[data-answer]')].map(line).join('\n') || null
  return answer ?? words('.editor-link b') ?? words('.prose > :is(h3, h4)') ?? words('.ask') ?? words('legend')
    ?? (isFolded ? words('.line code:not(:has(input))') : null) ?? words('.try button') ?? words('p')?.split(/(?<=[.?!:]) /)[0] ?? line(card.querySelector('.pin :is(h3, figcaption)'))
    ?? words(':is(figcaption, caption)') ?? words('') ?? ''
}

// A tick, a cross, or neither for a card that was skipped and for a prediction without a result.
function mark(card) {
  if (card.matches('[data-failed], [data-outcome=wrong]')) return 'failed'
  return card.matches('[data-done]:not(:has(.predicted)), [data-kind=read], [data-outcome=right]') ? 'finished' : ''
}

// Keeps the buttons, and so the focus, if they are the same as before.
function setButtons(container, buttons) {
  if (container.dataset.buttons === JSON.stringify(buttons)) return
  container.dataset.buttons = JSON.stringify(buttons)
  container.replaceChildren(...buttons.map(([action, label, className = '']) => {
    const button = Object.assign(document.createElement('button'), { type: 'button', textContent: label, className })
    button.dataset.card = action
    return button
  }))
}

// One link stands for the earlier cards, and lists them. The latest result, answer and failed commands keep their lines.
function showEarlier(all) {
  const past = showsAll ? [] : all.filter((card) => card.matches('[data-view=folded], [data-view=reopened]') && !card.hidden)
  const kept = [past.findLast(isResult), past.findLast((card) => isResult(card) || card.querySelector('[data-answer]'))]
  const listed = past.filter((card) => !kept.includes(card) && !('failed' in card.dataset))
  for (const card of all) {
    const [fold, isOpen] = [card.firstElementChild, card.dataset.view === 'reopened']
    const hasLine = past.includes(card) && (step.listsEarlier || isOpen || !listed.includes(card))
    setButtons(fold, hasLine ? [['fold', ('failed' in card.dataset ? 'Failed: ' : '') + title(card, true), mark(card)]] : [])
    fold.firstChild?.setAttribute('aria-expanded', isOpen)
  }
  setButtons(byId('earlier-cards'), listed.length ? [['earlier', `${listed.length} earlier ${listed.length === 1 ? 'card' : 'cards'}`]] : [])
  byId('earlier-cards').firstChild?.setAttribute('aria-expanded', step.listsEarlier)
}

function showCard(card, view) {
  if (view === 'folded' && step.reopened.has(card.id)) view = 'reopened'
  card.dataset.view = view
  const actions = card.lastElementChild
  const hasContinue = view === 'current' && awaitsContinue(card) && !showsAll && !isDemo
  const onward = 'failed' in card.dataset || breaksConstraint() ? ['continue', 'Continue anyway'] : ['continue', 'Continue', 'main']
  setButtons(actions, [
    ...hasContinue && (isResult(card) ? !step.order.hasLeft(card) : !viewing.isUnfinished) ? [onward] : [],
    ...'playable' in card.dataset ? [['watch', 'Watch again']] : [],
  ])
}

function showNext(all) {
  const { current, open } = step
  const next = all.slice(all.indexOf(open) + 1).find((card) => card.matches('[data-view=later]:not([data-done], [data-kind=result])'))
  const isSkippable = current === open && open && !awaitsContinue(open)
  let button = null
  if (viewing.isUnfinished) button = current && isResult(current) && !step.order.hasLeft(current) ? null : ['skip', 'Skip the playback']
  else if (isSkippable && open.dataset.kind === 'prediction') button = ['continue', 'Skip this prediction']
  else if (isSkippable && next) button = ['continue', `Next: ${title(next, false)}`]
  setButtons(byId('next-card'), button && !showsAll && !isDemo ? [button] : [])
  byId('next-card').classList.toggle('ready', !current && !button && !showsAll && byId('tasks').querySelector('.tag.on') !== null)
}

// The earlier card that stays in view, because the current one is about its text or its reply.
function contextOf(current, all) {
  const hasText = (card) => card.querySelector('.card-body > .prose') !== null
  if (!all.includes(current)) return null
  const before = all.slice(0, all.indexOf(current)).filter((card) => !isResult(card))
  if (isResult(current)) return before.at(-1).matches(':not([data-reply]):has(.line-reply)') ? before.at(-1) : null
  // A task needs the example that the card before it ends with.
  if (current.dataset.kind === 'task' && before.at(-1)?.matches('[data-kind=read]:has(.card-body > .code-block:last-child)')) return before.at(-1)
  if (hasText(current)) return null
  const source = before.findLast((card) => hasText(card) || lastReply(card))
  // A question does not need the instructions for something that is done.
  const isNeeded = !current.querySelector('.question') || source?.matches(':is([data-kind=read], :has(.question))')
    || current.dataset.kind !== 'prediction' && source?.matches('[data-reply]:has(.line-reply)')
  return isNeeded ? source : null
}

// A demonstration turns the cards by its own rules.
export function useOrder(type) {
  Order = type
  step.current?.removeAttribute('aria-current')
  step.text = null
  update()
}

export function update() {
  const text = byId('text')
  if (!text.dataset.cards) return grow([], true)
  if (text !== step.text) beginStep(text)
  const all = cards()
  const hadFocus = isInCards(document.activeElement)
  // A broken constraint holds the card that broke it, and reopens no earlier one.
  const candidates = breaksConstraint() && !isDemo ? all.slice(Math.max(all.indexOf(step.open), 0)) : all
  // The card that says what to watch stays until the playback has ended. A step may also begin with a playback.
  if (!viewing.isUnfinished || step.open === undefined) step.open = 'ended' in text.dataset ? null : step.order.firstOpen(candidates)
  const isAhead = (card) => viewing.isUnfinished && 'playable' in card.dataset && !viewing.decided.includes(card.dataset.question)
  const earlier = step.current
  // The reply of an experiment is read before the result that explains it.
  const isReading = !viewing.isUnfinished && step.open && isHeld(step.open) && lastReply(step.open)
  const isDue = (card) => !isReading || card === earlier || all.indexOf(card) < all.indexOf(step.open)
  step.current = all.find((card) => isResult(card) && !step.order.hasLeft(card) && !isAhead(card) && isDue(card))
    ?? (viewing.isUnfinished ? all.findLast((card) => 'playable' in card.dataset && !isAhead(card)) : null) ?? step.open ?? byId('debrief')
  const place = step.open ? all.indexOf(step.open) : all.length
  const context = contextOf(step.current, all)
  for (const [index, card] of all.entries()) {
    const isAnswered = card.matches('[data-done]:has(.question)') && !isDemo
    const isPast = step.order.hasLeft(card) || isAnswered || !isResult(card) && index < place + (viewing.isUnfinished ? 1 : 0)
    // A written question blocks nothing, so it stays in view until it is answered or skipped.
    const isOwed = isPast && card.dataset.kind === 'written' && !step.order.hasLeft(card)
    showCard(card, card === step.current ? 'current' : card === context || isOwed || card === writingCard() ? 'context' : isPast ? 'folded' : 'later')
    // The line of a result also stands for its prediction.
    const result = byId(card.querySelector('.question')?.id.replace('question-', 'result-'))
    const isReplaced = !showsAll && card.dataset.view === 'folded' && result && isResult(result) && !isAhead(result) && !card.querySelector('.card-body > .prose, .pin')
    card.hidden = isAhead(card) || Boolean(isReplaced)
  }
  showEarlier(all)
  text.toggleAttribute('data-all', showsAll)
  setButtons(byId('card-switch'), [['switch', showsAll ? 'Show one card' : 'Show all']])
  showNext(all)
  earlier?.removeAttribute('aria-current')
  if (!showsAll) step.current?.setAttribute('aria-current', 'step')
  grow(all.slice(0, all.findLastIndex((card) => card.dataset.view !== 'later') + 1), showsAll)
  const hasLostFocus = hadFocus && document.activeElement === document.body
  const replies = viewing.isUnfinished ? step.replies : [...text.querySelectorAll('.line-reply')].map((reply) => reply.id).join()
  const hasNewReply = replies !== step.replies && step.current && lastReply(step.current)
  step.replies = replies
  const hasMoved = step.current !== earlier || hasLostFocus
  if ((hasMoved || hasNewReply) && !showsAll) enter(step.current ?? byId('next-card'), hadFocus && hasMoved, !earlier && !isPressed)
  markCutReplies()
  document.dispatchEvent(new Event('card:change'))
}

function markPrimary() {
  const buttons = PRIMARY.flatMap((selector) => [...document.querySelectorAll(selector)])
  const primary = buttons.find((button) => button.offsetParent && button.matches(':enabled'))
  for (const button of document.querySelectorAll('[data-primary]')) button.toggleAttribute('data-primary', button === primary)
  primary?.toggleAttribute('data-primary', true)
}

function markCutReplies() {
  for (const reply of document.querySelectorAll('.line-reply')) {
    reply.toggleAttribute('data-more', reply.scrollHeight - reply.scrollTop - reply.clientHeight > 4)
  }
}

// Shortens the replies of a card that is taller than the pane, and scrolls to the field that its text names.
function fitReplies(card, room) {
  const style = document.documentElement.style
  style.removeProperty('--reply-height')
  const tallest = Math.max(...[...card.querySelectorAll('.line-reply')].map((reply) => reply.offsetHeight))
  if (card.offsetHeight > room) style.setProperty('--reply-height', `${Math.max(tallest + room - card.offsetHeight, MIN_REPLY_HEIGHT)}px`)
  const row = [...card.querySelectorAll('.mentioned')].at(-1)
  const reply = row?.closest('.line-reply')
  if (row) reply.scrollTop += row.getBoundingClientRect().bottom - reply.getBoundingClientRect().bottom + 12
  markCutReplies()
}

function enter(card, takesFocus, isFirst) {
  if (writingCard()) return
  // On a phone the page scrolls as a whole, which must not take the shell away from somebody who is typing.
  const text = byId('text')
  const isPane = getComputedStyle(text).overflowY !== 'visible'
  const reply = lastReply(card)
  if (reply) fitReplies(card, isPane ? text.clientHeight - byId('next-card').offsetHeight - 26 : Infinity)
  if (isPane) {
    const offset = (part, edge) => part.getBoundingClientRect()[edge] - text.getBoundingClientRect()[edge]
    // A first card that has to be scrolled anyway leaves the step's title in view.
    const keepsTitle = card.id === 'card-1' && card.offsetHeight > text.clientHeight
    const toEnd = offset(byId('next-card'), 'bottom') + 10
    // A demo's notice stays above the text that scrolls.
    const top = 8 + (document.querySelector('.demo #notice')?.offsetHeight ?? 0)
    // Of a card that does not fit, the beginning is shown, or else its reply.
    if (reply) text.scrollTop += Math.min(offset(reply, 'top') - top, toEnd)
    else if (!keepsTitle) text.scrollTop += Math.min(offset(card, 'top') - top, toEnd)
  } else if ((takesFocus || isPressed) && !isFirst) {
    for (const part of reply ? [card, card.lastElementChild, reply] : [card]) part.scrollIntoView({ block: 'nearest' })
  }
  if (!takesFocus) return
  card.tabIndex = -1
  card.focus({ preventScroll: true })
}

// A playback shows a result before the reply of its experiment. That card is finished too, and must not open afterwards.
function leave(card) {
  const experiment = isResult(card) && cards().slice(0, cards().indexOf(card)).findLast((other) => !isResult(other))
  const isFinished = experiment && isHeld(experiment) && experiment.matches(':not([data-failed]):has(.line-reply)')
  step.order.leave(isFinished ? [experiment, card] : [card])
}

const actions = {
  continue() {
    const wasResult = isResult(step.current)
    leave(step.current)
    if (wasResult) resume()
  },
  fold: (card) => step.reopened.delete(card.id) || step.reopened.add(card.id),
  earlier() {
    step.listsEarlier = !step.listsEarlier
    step.reopened.clear()
  },
  skip: skipToEnd,
  watch: watchAgain,
  switch() {
    showsAll = !showsAll
    step.current?.removeAttribute('aria-current')
    step.current = null
    update()
    byId('card-switch').firstChild.focus({ preventScroll: true })
    try {
      localStorage.setItem('cards', showsAll ? 'all' : 'one')
    } catch {
      // Storage is disabled or full.
    }
  },
}

// A link can lead into any card. One to an editor opens the card of its exercise.
function openTarget(fragment) {
  const editorLink = [...document.querySelectorAll('.editor-link a')].find((link) => link.hash === fragment)
  const card = (editorLink ?? byId(decodeURIComponent(fragment.slice(1))))?.closest('#text[data-cards] .step-card')
  if (!card || card === step.current) return
  if (card.dataset.view === 'later') step.order.leave(cards().slice(0, cards().indexOf(card)))
  else step.reopened.add(card.id)
  update()
}

document.addEventListener('click', (event) => {
  if (event.defaultPrevented) return
  const link = event.target.closest?.('a[href^="#"]')
  if (link) return openTarget(link.getAttribute('href'))
  const button = event.target.closest?.('button')
  if (button) isPressed = isInCards(button) || isDemo
  const action = actions[button?.dataset.card]
  if (!action) return
  event.preventDefault()
  action(button.closest('.step-card'))
  update()
})

document.addEventListener('scroll', ({ target }) => target.matches?.('.line-reply') && markCutReplies(), true)
document.addEventListener('input', (event) => { isPressed &&= isInCards(event.target) })

// A learner who gets on with the step has read the result or the reply, even without pressing Continue.
let onScreen = null
document.addEventListener('page:before-update', () => {
  const card = step.current
  onScreen = card && (isResult(card) || 'reply' in card.dataset) ? { card, reply: card.dataset.reply } : null
})
document.addEventListener('page:update', ({ detail }) => {
  isPressed ||= detail.isSceneAction
  const { card, reply } = onScreen ?? {}
  if (card?.isConnected && card.dataset.reply === reply && awaitsContinue(card) && progress() > step.progress) leave(card)
  step.progress = progress()
  update()
  if (!showsAll && step.current?.querySelector('[data-feedback]') && !byId('feedback').children.length) enter(step.current, false, true)
})

for (const type of ['card:change', 'panes:change', 'input']) document.addEventListener(type, markPrimary)

let shownViewing = ''
document.addEventListener('stage:change', () => {
  const state = `${viewing.isUnfinished} ${viewing.decided}`
  if (state !== shownViewing) update()
  shownViewing = state
})

update()
openTarget(location.hash)
