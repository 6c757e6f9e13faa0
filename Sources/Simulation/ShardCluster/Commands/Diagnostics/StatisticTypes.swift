import BSON

/// The types of numbers in statistics. They matter in the shell, where `+` on a long concatenates strings.
extension ClusterRules {
    /// A number that the server sends as an int if it fits.
    func narrowed(_ number: Int64) -> BSONValue { typesNumbersLikeServer ? .integer(number) : .int64(number) }

    /// A number that the server always sends as a long.
    func widened(_ number: Int) -> BSONValue { typesNumbersLikeServer ? .int64(Int64(number)) : .integer(number) }
}
