import BSON
import Testing

@testable import QueryLanguage

@Suite struct OperatorNamesTests {
    /// The expressions of MongoDB 8.0, from `serverStatus().metrics`, without internal ones.
    private static let names = """
        $abs $acos $acosh $add $allElementsTrue $and $anyElementTrue $arrayElemAt $arrayToObject $asin $asinh $atan $atan2
        $atanh $avg $binarySize $bitAnd $bitNot $bitOr $bitXor $bsonSize $ceil $cmp $concat $concatArrays $cond $const
        $convert $cos $cosh $dateAdd $dateDiff $dateFromParts $dateFromString $dateSubtract $dateToParts $dateToString
        $dateTrunc $dayOfMonth $dayOfWeek $dayOfYear $degreesToRadians $divide $eq $exp $expr $filter $first $firstN $floor
        $function $getField $gt $gte $hour $ifNull $in $indexOfArray $indexOfBytes $indexOfCP $isArray $isNumber
        $isoDayOfWeek $isoWeek $isoWeekYear $last $lastN $let $literal $ln $log $log10 $lt $lte $ltrim $map $max $maxN
        $median $mergeObjects $meta $millisecond $min $minN $minute $mod $month $multiply $ne $not $objectToArray $or
        $percentile $pow $radiansToDegrees $rand $range $reduce $regexFind $regexFindAll $regexMatch $replaceAll $replaceOne
        $reverseArray $round $rtrim $second $setDifference $setEquals $setField $setIntersection $setIsSubset $setUnion $sin
        $sinh $size $slice $sortArray $split $sqrt $stdDevPop $stdDevSamp $strLenBytes $strLenCP $strcasecmp $substr
        $substrBytes $substrCP $subtract $sum $switch $tan $tanh $toBool $toDate $toDecimal $toDouble $toHashedIndexKey $toInt
        $toLong $toLower $toObjectId $toString $toUUID $toUpper $trim $trunc $tsIncrement $tsSecond $type $unsetField $week
        $year $zip
        """.split(whereSeparator: \.isWhitespace).map(String.init)

    @Test func everyExpressionIsImplementedOrListedAsUnavailable() {
        var missing: [String] = []
        for name in Self.names {
            do throws(CommandError) { _ = try Expression(parsing: [name: 1]) } catch {
                #expect(error.code != 168, "\(error.message)")
                if error.code == 115 { missing.append(name) }
            }
        }
        #expect(missing == ["$function", "$meta"])
    }

    @Test func operandsOfRandomness() {
        func code(_ expression: BSONValue) -> Int32? {
            do throws(CommandError) { _ = try Expression(parsing: expression) } catch { return error.code }
            return nil
        }
        #expect(code(["$rand": [:]]) == nil && code(["$rand": []]) == nil)
        #expect(code(["$rand": 1]) == 10065 && code(["$rand": ["a": 1]]) == 3_040_501)
        for rate in [2, -1, .double(.nan), "a", true] as [BSONValue] {
            #expect(throws: CommandError.self, "\(rate)") { try Matcher(["$sampleRate": rate]) }
        }
        #expect(throws: CommandError.self) { try Matcher(["a": ["$elemMatch": ["$sampleRate": 1]]]) }
    }
}
