// An operator's first commands, beside the metrics that dashboards chart. The test defines `collection`.
void fork(() => {
  const sum = numbers => numbers.reduce((total, number) => total + Number(number), 0)
  const compare = (name, shell, dashboard, margin) => print(JSON.stringify({ name, shell, dashboard, margin }))
  const series = (metric, shard) => metric + '{shard="' + shard + '"}'
  const recent = { last: "1m" }
  const shards = sh.listShards().map(shard => shard._id)
  const primary = shard => connect(shard + "/" + db.getName())
  const inserts = shard => Number(primary(shard).serverStatus().opcounters.insert)
  const queries = () => Number(db.serverStatus().opcounters.query)
  const indexUses = () => sum(db[collection].aggregate([{ $indexStats: {} }]).toArray().map(index => index.accesses.ops))
  // Metrics are sampled every ten seconds.
  const awaitSample = () => sleep(10000 - cluster.time() % 10000)

  awaitSample()
  const before = { inserts: shards.map(inserts), queries: queries(), indexUses: indexUses() }
  sleep(50000)
  awaitSample()
  const rateOf = query => metrics.mean('query_rate{query="' + query.name + '"}', recent)
  const running = load.queries().filter(query => query.throughput > 0)
  const indexed = running.filter(query => !query.plan.includes("COLLSCAN"))
  compare("queries/s", (queries() - before.queries) / 60, sum(running.map(rateOf)), 1)
  compare("index uses/s", (indexUses() - before.indexUses) / 60, sum(indexed.map(query => rateOf(query) * query.shards)), 1)

  const chunks = Object.values(sh.status().databases.find(entry => entry.database._id == db.getName()).collections)
    .flatMap(entry => entry.chunkMetadata)
  const operations = db.currentOp({ op: "query" }).inprog
  shards.forEach((shard, index) => {
    const last = metric => metrics.last(series(metric, shard))
    const stats = primary(shard).stats()
    const times = primary(shard).adminCommand({ replSetGetStatus: 1 }).members.map(member => member.optimeDate / 1000)
    const ages = operations.filter(op => op.shard == shard).map(op => Number(op.microsecs_running) / 1e6)
    const written = metrics.mean(series("shard_writes", shard), recent)
    compare(shard + " inserts/s", (inserts(shard) - before.inserts[index]) / 60, written, 0.1)
    compare(shard + " data", stats.dataSize, last("shard_bytes"), 0)
    compare(shard + " disk", 100 * stats.fsUsedSize / stats.fsTotalSize, last("shard_disk"), 0)
    compare(shard + " chunks", sum(chunks.filter(entry => entry.shard == shard).map(entry => entry.nChunks)), last("chunk_counts"), 0)
    // Optimes have whole seconds, and the metric counts all of the batch that a secondary is applying.
    compare(shard + " lag", Math.max(...times) - Math.min(...times), last("shard_lag"), 1.5)
    if (running.length > 0) compare(shard + " oldest query", Math.max(0, ...ages), last("queue"), 0.02)
  })

  const queue = running.length > 0 ? Math.max(...Object.values(metrics.last("queue"))) : 0
  const began = new Date()
  db[collection].findOne({ _id: "asks every shard" })
  compare("timed query", (new Date() - began) / 1000, queue, 0.02)
})
