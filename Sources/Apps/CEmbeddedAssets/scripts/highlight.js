// Highlights code while it is typed, with the classes of Markup+Highlighted.swift.

const keywords = `async await break case catch const continue default delete do else finally for function if in
  instanceof let new of return switch this throw try typeof var void while`.split(/\s+/)

const patterns = {
  comment: /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/,
  string:
    /"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|`(?:\\[\s\S]|[^`\\])*`?|\/(?<=[(,:=[!&|?] *\/)(?:\\.|[^/\\\n])+\/\w*/,
  constant: /\d[\w.]*|(?:true|false|null)\b/,
  keyword: new RegExp(`(?<!\\.)(?:${keywords.join('|')})\\b(?!:)`),
  function: /[\w$]+(?=\()/,
}
const kinds = Object.keys(patterns)
const token = new RegExp(`${kinds.map((kind) => `(${patterns[kind].source})`).join('|')}|[\\w$]+|[^\\w$"'\`/]+|/`, 'g')

// Returns an element for each line.
export function highlightedLines(code) {
  const lines = [document.createElement('div')]
  for (const [text, ...groups] of code.matchAll(token)) {
    const kind = kinds[groups.findIndex(Boolean)]
    for (const [index, textContent] of text.split('\n').entries()) {
      if (index > 0) lines.push(document.createElement('div'))
      const span = kind && Object.assign(document.createElement('span'), { className: `hl-${kind}`, textContent })
      lines.at(-1).append(span ?? textContent)
    }
  }
  return lines
}
