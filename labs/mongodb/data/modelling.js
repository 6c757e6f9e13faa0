// oxlint-disable no-unused-vars -- The exercises of modelling.md call the functions that begin with "test".

// A request is a function `run` with the options of measureRequest.
const testMeasure = ({ run, ...options }) => measureRequest(run, options)

// Stores the data, measures the requests, and lets the requests a and b of each overlap race.
// It saves the result of the first request that fails, or else of the first one, which the scene then draws.
function testDesign({ ids, store, requests, overlaps }) {
  const storeAgain = suffix => { testCollections().forEach(c => c.deleteMany({})); store(suffix) }
  storeAgain("")
  fork(() => storeAgain(" (from a variable)"))   // Only code that keeps data in a variable returns this.
  const problem = testSpread(ids)
  const all = requests()
  const result = testMeasure(all.find(request => problem || testMeasure(request).problem) ?? all[0])
  if (problem) Object.assign(result, { problem, failed: "spread" })
  if (!result.problem) {
    const race = testRace(...overlaps.map(({ a, b, findProblem }) =>
      ({ a, b, kinds: ["concurrent"], stall: 0, atEnd: outcomes => outcomes.b && findProblem() || true })))
    if (race.problem) Object.assign(result, { problem: race.problem, failed: "overlap" })
  }
  files.write("result.json", JSON.stringify(result))
}

// testOrders stores four orders, and measures their pages.
const sampleOrders = [["A-1", "Ada", ["ink", "mug", "pen", "tea"]], ["A-2", "Bo", ["jam", "oil"]], ["A-3", "Cy", ["cup", "hat", "map"]], ["A-4", "Di", ["fig"]]]
function testOrders(placeOrder, addLine, orderPage) {
  const page = (id, customer, items) => ({
    title: "The page of order " + id, returns: { customer, items }, budget: { commands: 1, shards: 1 },
    run: () => { const found = orderPage(id); return { customer: found?.customer, items: [...found?.items ?? []].sort() } }
  })
  const add = item => ({ title: "adds " + item, run: () => addLine("A-4", item) })
  testDesign({
    ids: sampleOrders.map(([id]) => id),
    store: suffix => sampleOrders.forEach(([id, customer, items]) => { placeOrder(id, customer + suffix); items.forEach(item => addLine(id, item + suffix)) }),
    requests: () => [...sampleOrders.map(order => page(...order)),
      { title: "Adding a line", run: () => addLine("A-1", "tea"), budget: { documentsWritten: 2 } },
      { ...page("A-2", "Bo", ["jam", "jam", "oil"]), setup: () => addLine("A-2", "jam") }],
    overlaps: [{ a: add("gum"), b: add("nut"), findProblem: () => testMeasure(page("A-4", "Di", ["fig", "gum", "nut"])).problem }]
  })
}

// testReviews stores three products, and then gives the kettle 300 reviews.
const sampleCounts = { Kettle: 5, Teapot: 2, Toaster: 1 }
const sampleReviews = count => Array.from({ length: count }, (_, i) => "Review " + (i + 1))
function testReviews(addProduct, addReview, productPage, allReviews) {
  const add = n => addReview("Kettle", n, "Review " + n)
  const growTo = count => () => { for (let n = 6; n <= count; n++) add(n) }
  const page = (id, count) => ({
    title: `The page of ${id} (reviews: ${count})`, budget: { commands: 1, shards: 1, bytesRead: 2000 },
    run: () => { const found = productPage(id); return { brand: found?.brand, count: found?.count, newest: [...found?.newest ?? []].sort() } },
    returns: { brand: "Acme", count, newest: sampleReviews(count).slice(-3).sort() }
  })
  const list = count => ({ title: "allReviews", run: () => [...allReviews("Kettle") ?? []].sort(), returns: sampleReviews(count).sort() })
  const firstWrongCount = () => fork(() => {
    for (let n = 6; n < 110; n++) { add(n); if (!same(page("Kettle", n).run(), page("Kettle", n).returns)) return n }
  })
  testDesign({
    ids: Object.keys(sampleCounts),
    store: suffix => Object.entries(sampleCounts).forEach(([id, count]) => {
      addProduct(id, "Acme" + suffix)
      sampleReviews(count).forEach((text, i) => addReview(id, i + 1, text + suffix))
    }),
    requests: () => [firstWrongCount() ?? 300].flatMap(count => [{ ...page("Kettle", count), setup: growTo(count) },
      ...Object.entries(sampleCounts).map(product => page(...product)), list(5), { ...list(300), setup: growTo(300) },
      { title: "Adding review 300", setup: growTo(299), run: () => add(300), budget: { bytesRead: 2000, bytesWritten: 2000 } }]),
    overlaps: [{
      a: { title: "adds review 6", run: () => add(6) }, b: { title: "adds review 7", run: () => add(7) },
      findProblem: () => testMeasure(list(7)).problem ?? testMeasure(page("Kettle", 7)).problem
    }]
  })
}

// testNames renames user 1: alone, during a review, and during another rename.
const sampleUsers = { 1: "Ada", 2: "Bo", 3: "Ada" }, sampleAuthors = { Kettle: [2, 1, 3, 1], Teapot: [1], Toaster: [2, 3] }
function testNames(addUser, addReview, rename, reviewers) {
  const pages = (names, when, setup) => Object.entries(sampleAuthors).map(([id, users]) => ({
    title: `The page of ${id}${when}`, setup, budget: { commands: 1, shards: 1 },
    run: () => ({ names: [...reviewers(id) ?? []] }), returns: { names: users.map(user => names[user]) }
  }))
  const [toEve, toZoe] = ["Eve", "Zoe"].map(name => ({ title: "renames user 1 to " + name, run: () => rename(1, name) }))
  const review = id => ({ title: `lets user 1 review ${id}`, run: () => addReview(id, 1) })
  const overlap = (a, b, reviewed) => ({ a, b, findProblem: () => {
    if (reviewed && [...reviewers(reviewed)].length != sampleAuthors[reviewed].length + 1) return `A review of ${reviewed} is lost.`
    addReview("Teapot", 1)   // A further review shows the user's own name.
    const names = [...new Set([...reviewers("Teapot"), ...[...reviewers("Toaster")].slice(2), [...reviewers("Kettle")][1]])]
    if (names.length > 1) return `User 1 now appears as ${names.join(" and as ")}.`
  } })
  testDesign({
    ids: Object.keys(sampleAuthors),
    store: suffix => {
      for (const user of [1, 2, 3]) addUser(user, sampleUsers[user] + suffix)
      for (const [id, users] of Object.entries(sampleAuthors)) users.forEach(user => addReview(id, user))
    },
    requests: () => [{ ...toEve, title: "The rename" }, ...pages(sampleUsers, ""),
      ...pages({ ...sampleUsers, 1: "Eve" }, " after user 1 became Eve", toEve.run)],
    overlaps: [overlap(toEve, toZoe), overlap(review("Toaster"), toEve, "Toaster"),
      overlap(toEve, review("Toaster"), "Toaster"), overlap(toEve, review("Teapot"), "Teapot")]
  })
}

// testAccounts stores five customers with their tickets, and measures each page.
const sampleCustomers = { Ada: 2, Ben: 5, Cem: 1, Dev: 0, Fay: 2 }
const sampleTickets = count => Array.from({ length: count }, (_, i) => `Ticket ${i + 1}`.padEnd(400))
function testAccounts(addCustomer, addTicket, accountPage) {
  const page = (id, count) => ({
    title: id + "'s page", returns: { city: "Oslo", tickets: sampleTickets(count) }, budget: { shards: 1 },
    run: () => { const found = accountPage(id); return { city: found?.city, tickets: [...found?.tickets ?? []].sort() } }
  })
  const add = (id, n) => ({ title: "adds ticket " + n, run: () => addTicket(id, sampleTickets(n).at(-1)) })
  testDesign({
    ids: Object.keys(sampleCustomers),
    store: suffix => Object.entries(sampleCustomers).forEach(([id, count]) => {
      addCustomer(id, "Oslo" + suffix)
      sampleTickets(count).forEach(text => addTicket(id, text + suffix))
    }),
    requests: () => [...Object.entries(sampleCustomers).map(customer => page(...customer)),
      { ...add("Ben", 6), title: "Adding a ticket", budget: { bytesWritten: 1000 } }, { ...page("Ada", 3), setup: add("Ada", 3).run }],
    overlaps: [{ a: add("Dev", 1), b: add("Dev", 2), findProblem: () => testMeasure(page("Dev", 2)).problem }]
  })
}

// testWishes stores five wish lists, and changes the stock of the kettle.
const sampleStock = { Kettle: 9, Lamp: 4, Mixer: 7, Radio: 2, Scale: 5, Teapot: 3, Whisk: 8 }
const sampleWishes = { Ada: ["Kettle", "Lamp", "Whisk"], Ben: ["Kettle", "Mixer"], Cem: ["Kettle", "Radio"], Dev: ["Kettle", "Scale"], Fay: ["Kettle", "Teapot"] }
function testWishes(addProduct, addWish, setStock, wishList) {
  const page = (id, products, stock = sampleStock) => ({
    title: id + "'s list", budget: { commands: 2, documentsRead: 6 },
    run: () => wishList(id), returns: Object.fromEntries(products.map(product => [product, stock[product]]))
  })
  const sale = { title: "A sale of one kettle", run: () => setStock("Kettle", 8), budget: { documentsWritten: 1, bytesWritten: 500 } }
  const wish = product => ({ title: "wishes for the " + product, run: () => addWish("Ben", product) })
  const addGuests = () => { for (let n = 1; n <= 100; n++) addWish("Guest " + n, "Kettle") }
  testDesign({
    ids: [...Object.keys(sampleWishes), ...Object.keys(sampleStock)],
    store: suffix => {
      for (const [product, stock] of Object.entries(sampleStock)) addProduct(product, suffix ? 0 : stock)
      for (const [id, products] of Object.entries(sampleWishes)) products.forEach(product => addWish(id, product))
    },
    requests: () => [sale, ...Object.entries(sampleWishes).map(list => page(...list)),
      { ...page("Ben", sampleWishes.Ben, { ...sampleStock, Kettle: 8 }), setup: sale.run },
      { ...sale, title: "A sale after 100 more wishes", setup: addGuests },
      { title: "A wish after 100 others", setup: addGuests, run: () => addWish("Gil", "Kettle"), budget: { bytesWritten: 500 } }],
    overlaps: [{
      a: wish("Lamp"), b: wish("Radio"),
      findProblem: () => testMeasure({ ...page("Ben", [...sampleWishes.Ben, "Lamp", "Radio"]), budget: {} }).problem
    }]
  })
}

// The rest stands in for the balancer, which would not split so little data.

function testCollections() {
  const databases = db.getMongo().getDBNames().filter(name => !["admin", "config", "local"].includes(name)).map(name => db.getSiblingDB(name))
  return databases.flatMap(d => d.getCollectionInfos({ type: "collection" }).map(info => d[info.name]))
    .filter(c => !c.getName().startsWith("system.") && c.findOne())
}

// Shortens a key such as "Ada/3" or { customer: "Ada", n: 3 } to its id.
function testPrefix(value, id) {
  if (typeof value == "string") return value.includes(id) ? value.split(id)[0] + id : value
  const [field, first] = Object.entries(value ?? {})[0] ?? []
  return id && first === id ? { [field]: id } : value
}

// Splits between the documents of different ids. Returns false if several ids share the only shard key value.
function testSplit(collection, fields, ids) {
  const rows = collection.aggregate([{ $sort: Object.fromEntries(fields.map(field => [field, 1])) },
    { $project: { doc: "$$ROOT", key: fields.map(field => "$" + field) } }]).toArray()
  const idsOf = row => ids.filter(id => JSON.stringify(row.doc).includes(id))
  for (const [i, row] of rows.slice(1).entries()) {
    const [id] = idsOf(row), changed = row.key.findIndex((value, n) => !same(value, rows[i].key[n]))
    if (changed < 0 || id && same(idsOf(row), idsOf(rows[i]))) continue
    const middle = fields.map((field, n) => [field, n > changed ? MinKey : testPrefix(row.key[n], id)])
    // This fails for a hashed key, whose chunks exist already.
    try { sh.splitAt(collection.getFullName(), Object.fromEntries(middle)) } catch (error) {}
  }
  return new Set(rows.flatMap(idsOf)).size < 2 || rows.some(row => !same(row.key, rows[0].key))
}

// Shards every collection, and deals its chunks to the shards. Returns a sentence if that is not possible.
function testSpread(ids) {
  const config = db.getSiblingDB("config"), collections = testCollections()
  if (collections.length > 4) return `Your design has ${collections.length} collections. Use at most four.`
  for (const [offset, collection] of collections.entries()) {
    const ns = collection.getFullName()
    const keyOf = () => config.collections.findOne({ _id: ns, unsplittable: { $ne: true } })?.key
    if (!keyOf()) sh.shardCollection(ns, { _id: 1 })
    if (!testSplit(collection, Object.keys(keyOf()), ids)) return `All of ${ns} has one shard key value, so it can never use a second shard.`
    for (const [i, { min, max, shard }] of cluster.chunks(ns).entries()) {
      const toShard = "shard-0" + (1 + (i + offset) % 3)
      if (toShard != shard) db.adminCommand({ moveRange: ns, min, max, toShard, waitForDelete: true })
    }
  }
  if (config.tags.findOne()) { sh.startBalancer(); wait("2m") }   // The balancer enforces zones.
}
