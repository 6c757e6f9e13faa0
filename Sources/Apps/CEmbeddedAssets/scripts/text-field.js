// What the command field and the editors have in common.

// Safari ends a composition before it sends the key that confirmed it, which then has only this code.
export const isInputMethodKey = (event) => event.isComposing || event.keyCode === 229

// Replaces text as if it were typed. Only `execCommand` keeps the browser's undo history.
export function replaceRange(field, text, start = field.selectionStart, end = field.selectionEnd) {
  field.focus({ preventScroll: true })
  field.setSelectionRange(start, end)
  if (document.activeElement === field && document.execCommand('insertText', false, text)) return
  field.setRangeText(text, start, end, 'end')
  field.dispatchEvent(new Event('input'))
}
