import Storage

/// Where the staff see a learner's attempt, after one of its inputs.
struct ReviewAddress: Sendable, Hashable {
    let classAddress: ClassAddress
    let person: PersonID
    var attempt: Int64?
    /// The number of an input; nil to follow the latest.
    var input: Int?
    /// For a projector.
    var hidesName = false
    /// The index of the attempt's mistake that is shown to the class.
    var mistake: Int?

    static let route = "\(ClassAddress.route)/people/:person/labs/:topic/:name"

    func path(lab: String) -> String { classAddress.work(of: person, lab: lab) }

    var query: [(String, String)] {
        var query: [(String, String)] = []
        if let attempt { query.append(("attempt", String(attempt))) }
        if let input { query.append(("input", String(input))) }
        if let mistake { query.append(("mistake", String(mistake))) }
        return query + nameQuery
    }

    func dashboard(lab: String) -> String {
        classAddress.path("", [("lab", lab)] + nameQuery + (mistake == nil ? [] : [("show", "mistakes")]))
    }

    private var nameQuery: [(String, String)] { hidesName ? HiddenNames.query : [] }
}

extension LabAddress {
    /// The same attempt after another input.
    func at(input: Int?) -> LabAddress {
        var address = self
        address.review?.input = input
        return address
    }
}
