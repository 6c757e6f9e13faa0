// Completes replies from which the server has left out the parts that have not changed. See PartialReply.swift.

// The markup of the last reply's parts, by name.
let parts = new Map()

/** The request header that asks for a partial reply. Some proxies drop a header without a value. */
export const partsHeader = () => ({ 'X-Parts': [...parts.keys()].join(' ') || '-' })

/** Returns the whole page. The markers cannot come from users, whose `<` is escaped. */
export function completePage(reply) {
  const known = parts
  parts = new Map()
  const page = reply.replace(/<!--part (\w+)-->(.*?)<!--end-->/gs, (_, name, markup) => {
    parts.set(name, markup || known.get(name))
    return parts.get(name)
  })
  return page.replaceAll('<!--version-->', reply.match(/<main id="content" data-version="(\d+)"/)?.[1])
}
