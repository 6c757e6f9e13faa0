import BSON

/// One or more uses of each operator, for `OperatorAnswersTests`.
///
/// The documents have a shard key `k` below 8, numbers `n` and `i`, an array `l`, a string `s`, and anything in `a` and `c`.
enum OperatorRows {
    static let filters: [String: [BSONDocument]] = [
        "$all": [["l": ["$all": [1, 2]]], ["a": ["$all": [["$elemMatch": ["b": 1]]]]]],
        "$alwaysFalse": [["$alwaysFalse": 1]], "$alwaysTrue": [["$alwaysTrue": 1, "k": ["$gte": 0]]],
        "$and": [["$and": [["n": ["$gt": 1]], ["l": 2]]]],
        "$bitsAllClear": [["i": ["$bitsAllClear": 3]]], "$bitsAllSet": [["i": ["$bitsAllSet": 3]]],
        "$bitsAnyClear": [["i": ["$bitsAnyClear": 3]]], "$bitsAnySet": [["i": ["$bitsAnySet": [0, 2]]]],
        "$comment": [["n": ["$gt": 2], "$comment": "why"]],
        "$elemMatch": [["l": ["$elemMatch": ["$gt": 1, "$lt": 3]]], ["a": ["$elemMatch": ["b": ["$ne": 1]]]]],
        "$eq": [["a": ["$eq": .null]], ["a.b": ["$eq": 1]], ["l": ["$eq": 2]], ["k": ["$eq": 3]]],
        "$exists": [["a.b": ["$exists": false]], ["a": ["$exists": true]]],
        "$expr": [["$expr": ["$gt": ["$n", "$i"]]], ["$expr": ["$eq": ["$k", 3]]]],
        "$gt": [["a": ["$gt": 1]], ["n": ["$gt": 2.5]]], "$gte": [["a": ["$gte": .null]], ["s": ["$gte": "xy"]]],
        "$in": [["a": ["$in": [1, .null, []]]], ["k": ["$in": [1, 5]]]],
        "$jsonSchema": [["$jsonSchema": ["properties": ["a": ["bsonType": ["array", "int"]]]]]],
        "$lt": [["a": ["$lt": 3]], ["k": ["$lt": 4]]], "$lte": [["a": ["$lte": 2]], ["n": ["$lte": 2]]],
        "$mod": [["i": ["$mod": [2, 1]]], ["l": ["$mod": [2, 0]]]],
        "$ne": [["a": ["$ne": 1]], ["a.b": ["$ne": .null]]], "$nin": [["a": ["$nin": [1, .null]]]],
        "$nor": [["$nor": [["a": 1], ["n": ["$gt": 3]]]]],
        "$not": [["a": ["$not": ["$gt": 1]]], ["l": ["$not": ["$size": 2]]]],
        "$or": [["$or": [["n": 1], ["s": "x"]]], ["$or": [["k": 1], ["k": 6]]]],
        "$regex": [["s": ["$regex": "^x"]], ["s": ["$regex": "Y", "$options": "i"]]],
        "$sampleRate": [["$sampleRate": 1], ["$sampleRate": 0]], "$size": [["l": ["$size": 2]]],
        "$type": [["a": ["$type": "array"]], ["a": ["$type": ["int", "null"]]]],
    ]

    static let updates: [String: [BSONValue]] = [
        "$addToSet": [["$addToSet": ["l": 2]], ["$addToSet": ["l": ["$each": [1, 9]]]]],
        "$bit": [["$bit": ["i": ["xor": 5]]]], "$currentDate": [["$currentDate": ["a": true], "$set": ["a2": 1]]],
        "$inc": [["$inc": ["n": 2]], ["$inc": ["new.one": 1]]], "$max": [["$max": ["n": 2, "a": 2]]],
        "$min": [["$min": ["n": 2, "a": 2]]], "$mul": [["$mul": ["n": 3]]],
        "$pop": [["$pop": ["l": 1]], ["$pop": ["l": -1]]],
        "$pull": [["$pull": ["l": ["$gt": 1]]], ["$pull": ["l": 1]]],
        "$pullAll": [["$pullAll": ["l": [1, 3]]]],
        "$push": [
            ["$push": ["l": 5]], ["$push": ["l": ["$each": [4, 0], "$sort": 1, "$slice": -3]]],
            ["$push": ["l": ["$each": [7], "$position": 0]]],
        ],
        "$rename": [["$rename": ["a": "b", "s": "t"]]], "$set": [["$set": ["a": ["b": 1], "n": 7]]],
        "$setOnInsert": [["$setOnInsert": ["a": 1], "$set": ["n": 1]]], "$unset": [["$unset": ["a": "", "l": ""]]],
    ]

    /// Their input is sorted, since the order decides what some of them return.
    static let accumulators: [String: BSONValue] = [
        "$addToSet": ["$addToSet": "$i"], "$avg": ["$avg": "$n"],
        "$bottom": ["$bottom": ["sortBy": ["n": 1, "_id": 1], "output": "$_id"]],
        "$bottomN": ["$bottomN": ["n": 2, "sortBy": ["n": 1, "_id": 1], "output": "$_id"]], "$count": ["$count": [:]],
        "$first": ["$first": "$a"], "$firstN": ["$firstN": ["n": 2, "input": "$a"]], "$last": ["$last": "$a"],
        "$lastN": ["$lastN": ["n": 2, "input": "$a"]], "$max": ["$max": "$a"],
        "$maxN": ["$maxN": ["n": 2, "input": "$n"]], "$median": ["$median": ["input": "$n", "method": "approximate"]],
        "$mergeObjects": ["$mergeObjects": ["x": "$n", "y": "$a"]], "$min": ["$min": "$a"],
        "$minN": ["$minN": ["n": 2, "input": "$n"]],
        "$percentile": ["$percentile": ["input": "$n", "p": [0.1, 0.9], "method": "approximate"]],
        "$push": ["$push": "$a"], "$stdDevPop": ["$stdDevPop": "$n"], "$stdDevSamp": ["$stdDevSamp": "$n"],
        "$sum": ["$sum": "$n"], "$top": ["$top": ["sortBy": ["n": -1, "_id": 1], "output": "$_id"]],
        "$topN": ["$topN": ["n": 3, "sortBy": ["n": -1, "_id": 1], "output": "$_id"]],
    ]

    /// A pipeline for each stage. `SELF` stands for the collection's own name.
    static let stages: [String: [BSONValue]] = [
        "$addFields": [["$addFields": ["x": ["$add": ["$n", 1]]]]],
        "$bucket": [["$bucket": ["groupBy": "$i", "boundaries": [0, 2, 5], "default": "other"]]],
        "$bucketAuto": [["$bucketAuto": ["groupBy": "$_id", "buckets": 3]]], "$count": [["$count": "n"]],
        "$facet": [["$facet": ["all": [["$count": "n"]], "few": [["$sort": ["_id": 1]], ["$limit": 2]]]]],
        "$graphLookup": [
            [
                "$graphLookup": [
                    "from": "SELF", "startWith": "$i", "connectFromField": "i", "connectToField": "_id", "as": "found",
                    "maxDepth": 2,
                ]
            ], ["$set": ["found": ["$sortArray": ["input": "$found._id", "sortBy": 1]]]],
        ],
        "$group": [["$group": ["_id": "$k", "n": ["$sum": 1]]]],
        "$limit": [["$sort": ["n": 1, "_id": 1]], ["$limit": 4]],
        "$lookup": [
            ["$lookup": ["from": "SELF", "localField": "i", "foreignField": "k", "as": "found"]],
            ["$set": ["found": ["$sortArray": ["input": "$found._id", "sortBy": 1]]]],
        ],
        "$match": [["$set": ["x": "$n"]], ["$match": ["x": ["$gt": 1]]]],
        "$merge": [["$project": ["n": 1]], ["$merge": "result"]], "$out": [["$project": ["n": 1]], ["$out": "result"]],
        "$project": [["$project": ["a.b": 1, "k": 1]]], "$replaceRoot": [["$replaceRoot": ["newRoot": ["x": "$a"]]]],
        "$replaceWith": [["$replaceWith": ["x": "$k"]]], "$sample": [["$sample": ["size": 100]]],
        "$set": [["$set": ["a": "$n"]]], "$skip": [["$sort": ["s": -1, "_id": 1]], ["$skip": 20]],
        "$sort": [["$sort": ["a": 1, "_id": 1]], ["$group": ["_id": .null, "order": ["$push": "$_id"]]]],
        "$sortByCount": [["$sortByCount": "$k"]],
        "$documents": [["$unionWith": ["pipeline": [["$documents": [["_id": -1]]]]]]],
        "$unionWith": [["$unionWith": ["coll": "SELF", "pipeline": [["$match": ["k": 2]]]]]],
        "$unset": [["$unset": ["a", "l"]]], "$unwind": [["$unwind": "$l"]],
    ]

    /// Stages that are about where data lies, or about the processes.
    static let stagesAboutTheCluster: Set<String> = [
        "$changeStream", "$changeStreamSplitLargeEvent", "$collStats", "$currentOp", "$indexStats",
        "$listLocalSessions", "$listSampledQueries", "$shardedDataDistribution",
    ]

    /// The operators of MongoDB 8.0, from `serverStatus().metrics`, without internal ones. Each has a row or is refused by
    /// name.
    static let serverFilters = names(
        """
        $all $alwaysFalse $alwaysTrue $and $bitsAllClear $bitsAllSet $bitsAnyClear $bitsAnySet $comment $elemMatch $eq
        $exists $expr $geoIntersects $geoWithin $gt $gte $in $jsonSchema $lt $lte $mod $ne $near $nearSphere $nin $nor $not
        $or $regex $sampleRate $size $text $type $where
        """)
    static let serverAccumulators = names(
        """
        $accumulator $addToSet $avg $bottom $bottomN $count $first $firstN $last $lastN $max $maxN $median $mergeObjects
        $min $minN $percentile $push $stdDevPop $stdDevSamp $sum $top $topN
        """)
    static let serverStages = names(
        """
        $addFields $bucket $bucketAuto $changeStream $changeStreamSplitLargeEvent $collStats $count $currentOp $densify
        $documents $facet $fill $geoNear $graphLookup $group $indexStats $limit $listCachedAndActiveUsers $listCatalog
        $listClusterCatalog $listLocalSessions $listSampledQueries $listSearchIndexes $listSessions $lookup $match $merge
        $mergeCursors $operationMetrics $out $planCacheStats $project $querySettings $queryStats $queue $rankFusion $redact
        $replaceRoot $replaceWith $sample $search $searchBeta $searchMeta $set $setMetadata $setVariableFromSubPipeline
        $setWindowFields $shardedDataDistribution $skip $sort $sortByCount $unionWith $unset $unwind $vectorSearch
        """)

    private static func names(_ text: String) -> [String] {
        text.split(whereSeparator: \.isWhitespace).map(String.init)
    }
}
