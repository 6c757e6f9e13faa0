// Tells whether a command continues on the next line, as BracketScan.swift does for the terminal.
const closers = { '(': ')', '[': ']', '{': '}', '`': '`' }
const code = /\s+|\/\/.*|\/\*[^]*?\*\/|(\/\*|"(?:\\[^]|[^"\\\n])*"|'(?:\\[^]|[^'\\\n])*'|[\p{L}\p{N}_$]+|\+\+|--|[^])/uy
const regularExpression = /(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\[\n])+\//y
const templateText = /(?:\\[^]|[^`\\])*?(`|\$\{)/y
const beforeValue = /^(?:[-+*/%&|^!~=<>?:;,([{]|\$\{|return|typeof|void|delete|in|of|case|do|else|throw|new|)$/

// Returns the bracket, backtick or comment that is still open. An error that more lines cannot correct ends the input.
export function openMark(text) {
  if (/^\s*:/.test(text)) return undefined
  const open = []
  let position = 0
  let last = ''
  const read = (pattern) => {
    pattern.lastIndex = position
    const match = pattern.exec(text)
    if (match) position = pattern.lastIndex
    return match
  }
  while (position < text.length) {
    if (open.at(-1)?.mark === '`') {
      last = read(templateText)?.[1]
      if (!last) return '`'
      if (last === '`') open.pop()
      else open.push({ mark: '{' })
      continue
    }
    let token = read(code)[1]
    if (token === undefined) continue
    if (token === '/*') return token
    if (['"', "'", '\\'].includes(token)) return undefined
    if (token === '/' && beforeValue.test(last)) {
      if (!read(regularExpression)) return undefined
      token = '//'
    } else if (Object.hasOwn(closers, token)) {
      open.push({ mark: token, isCondition: /^(?:if|for|while)$/.test(last) })
    } else if (/^[)\]}]$/.test(token)) {
      const { mark, isCondition } = open.pop() ?? {}
      if (closers[mark] !== token) return undefined
      // A statement follows, which may begin with a regular expression.
      if (isCondition) token = ';'
    }
    last = token
  }
  return open.at(-1)?.mark
}
