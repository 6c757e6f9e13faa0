import BSON

/// How an accumulator combines values.
package enum AccumulatorKind: Sendable {
    case sum
    case average
    case minimum
    case maximum
    case first
    case last
    case push
    case addToSet
    case count
    case deviation(isSample: Bool)
    case mergeObjects
    case percentile(Percentile)
    case firstN
    case lastN
    case minN
    case maxN
    /// `$top`, `$topN`, `$bottom`, `$bottomN`. The result is an array unless `isSingle` is true.
    case ranked(SortPattern, isBottom: Bool, isSingle: Bool)
}
