// Tells whether a command continues on the next line, as BracketScan.swift does for the terminal.
const closers = { '(': ')', '[': ']', '{': '}', '`': '`' }
const code = /\s+|\/\/.*|\/\*[^]*?\*\/|(\/\*|"(?:\\[^]|[^"\\\n])*"|'(?:\\[^]|[^'\\\n])*'|[\p{L}\p{N}_$]+|\+\+|--|[^])/uy
const regularExpression = /(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\[\n])+\//y
const templateText = /(?:\\[^]|[^`\\])*?(`|\$\{)/y
const beforeValue = /^(?:[-+*/%&|^!~=<>?:;,([{]|\$\{|return|typeof|void|delete|in|of|case|do|else|throw|new|)$/

const bashToken = /[^\S\n]+|#.*|(<<-? *[^\s;&|<>]+|(?:\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"|[^\s'"\\;&|<>])+|&&|[^])/y

// Reads the command line at a position, as HostParser.swift does. Returns its end, or what it leaves open.
function readCommandLine(text, start) {
  const delimiters = []
  let loops = 0
  let last = ';'
  let end = start
  while (end <= text.length) {
    bashToken.lastIndex = end
    const [read, token] = bashToken.exec(text) ?? ['\n', '\n']
    end += read.length
    if (token === undefined) continue
    if (['"', "'", '\\'].includes(token)) return { mark: token }
    if (token.startsWith('<<')) delimiters.push(token.replace(/^<<-? *|['"\\]/g, ''))
    if (/^(?:[;&\n]|do)$/.test(last)) loops += Number(token === 'for') - Number(token === 'done')
    if (token === '\n') {
      while (delimiters.length > 0) {
        if (end > text.length) return { mark: `<<${delimiters[0]}` }
        const [line] = text.slice(end).split('\n', 1)
        end += line.length + 1
        if (line.replace(/^\t+/, '') === delimiters[0]) delimiters.shift()
      }
      if (last === '&&' || last === '|') continue
      if (loops <= 0) return { end }
    }
    last = token
  }
  return { mark: loops > 0 ? 'for' : last }
}

// Returns the bracket, backtick or comment that is still open. An error that more lines cannot correct ends the input.
// `programs` start a command line, in a sandbox with hosts.
export function openMark(text, programs) {
  if (/^\s*:/.test(text)) return undefined
  const commandLine =
    programs && new RegExp(String.raw`(?<=^ *|; *)(?:#|\./|for +\w|(?:${programs.join('|')}) +[^ (=])`, 'my')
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
    const start = position
    if (commandLine && open.length === 0 && read(commandLine)) {
      const { mark, end } = readCommandLine(text, start)
      if (mark) return mark
      position = end
      last = ';'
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
