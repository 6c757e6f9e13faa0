// node shop.cjs URI DATABASE
const { MongoClient } = require('mongodb')

async function main(uri, database) {
  const client = await MongoClient.connect(uri, { useUnifiedTopology: true, compression: { compressors: ['zlib'] } })
  const items = client.db(database).collection('items')
  await items.insertMany(Array.from({ length: 300 }, (_, _id) => ({ _id })))
  console.log('read', (await items.find().batchSize(70).toArray()).length)
  await items.insertOne({ _id: 1 }).catch(error => console.log('duplicate', error.code))

  const { operationTime } = await client.db(database).command({ ping: 1 })
  const session = client.startSession()
  await session.withTransaction(() => items.updateOne({ _id: 1 }, { $set: { sold: true } }, { session }))
  await session.endSession()
  await items.deleteOne({ _id: 2 })

  const pipeline = [{ $match: { operationType: { $ne: 'insert' } } }]
  const stream = items.watch(pipeline, { startAtOperationTime: operationTime })
  console.log('changes', (await stream.next()).operationType, (await stream.next()).operationType)
  await stream.close()
  await client.close()
}

main(...process.argv.slice(2)).catch(error => {
  console.error(error)
  process.exit(1)
})
