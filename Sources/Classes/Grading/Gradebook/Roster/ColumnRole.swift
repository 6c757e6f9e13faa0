/// What a column of a roster says about a person.
package enum ColumnRole: String, Sendable, CaseIterable {
    case fullName = "name"
    case givenName = "given"
    case familyName = "family"
    /// An ID, a login or an e-mail address.
    case identifier = "id"

    /// A title that `ColumnTitle` recognises as this role.
    var title: String {
        switch self {
        case .fullName: "Full name"
        case .givenName: "First name"
        case .familyName: "Last name"
        case .identifier: "ID number"
        }
    }
}
