// Seeded large filters, for LargeFilterTests and test_large_filters.py. A seed gives the same shape for every size.
/* oxlint-disable no-unused-vars */
const range = n => Array.from({ length: n }, (_, i) => i)
const shapes = [
  (f, n) => ({ [f]: { $in: range(n).map(i => 2 * i) } }),
  (f, n) => ({ [f]: { $in: range(n), $nin: range(n).map(i => 3 * i) } }),
  (f, n) => ({ $and: range(n).map(i => ({ [f]: { $ne: 5 * i } })) }),
  (f, n) => ({ c: { $in: [null, ...range(n)] }, $or: range(n).map(i => ({ [f]: i, b: null })) }),
  (f, n) => ({ $or: range(n).map(i => ({ [f]: { $gt: 4 * i, $lte: 4 * i + 2 } })) }),
  (f, n) => ({ $nor: range(n).map(i => ({ [f]: 7 * i })) }),
  (f, n) => ({ $and: range(n).map(i => ({ $or: [{ [f]: { $lt: 6 * i } }, { [f]: { $gt: 6 * i } }] })) }),
  (f, n) => ({ [f]: { $all: range(n).map(() => 4) } }),
  (f, n) => ({ $or: [{ [f]: 4 }, Object.fromEntries(range(n).map(i => ['f' + i, i]))] }),
]
const picker = seed => {
  let state = seed * 7919 + 1
  return list => list[(state = state * 48271 % 2147483647) % list.length]
}
function largeFilter(seed, n) {
  const pick = picker(seed)
  const first = shapes[seed % shapes.length]('key', n)
  const operator = pick([null, '$and', '$or'])
  return operator ? { [operator]: [first, pick(shapes)(pick(['key', 'c']), n)] } : first
}
function prepare(seed, generated) {
  const pick = picker(seed + 1000)
  if (pick([true, false, false])) sh.shardCollection('test.t', { key: 1 })
  for (const key of pick([[], [{ key: 1 }], [{ key: 1, c: 1 }], [{ key: 1, c: 1 }, { c: 1 }]])) db.t.createIndex(key)
  db.t.insertMany(range(20).map(i => ({ _id: i, key: i, c: i % 7 })))
  if (seed % 2) load.start({ namespace: 'test.t', batch: generated, batches: 1, keys: { low: 0, high: generated } })
  wait('1s')
}
const answers = filter => [db.t.countDocuments(filter), db.t.find(filter).limit(5).itcount()].join()
