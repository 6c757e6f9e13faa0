extension RosterTable {
    /// The table of a stored roster. Releases up to 0.14.0 stored Moodle's exports in any language without asking for
    /// the columns. Those begin with the given and the family name, and have e-mail addresses.
    ///
    /// An upload is now stored only with titles that are recognised, so this does not change it.
    var asStored: RosterTable {
        // Those releases also read "Name" as the full name.
        if let name = header.doubtfulName { return choosing(roles.indices.map { $0 == name ? .fullName : roles[$0] }) }
        guard missingColumn == .names, !header.identifiers.isEmpty, titles.count > 2 else { return self }
        let beginsWithUnknownColumns = (0..<2).allSatisfy { roles[$0] == nil && ColumnTitle(titles[$0]) == nil }
        let hasDigits = rows.contains { $0.prefix(2).joined().contains(where: \.isNumber) }
        guard beginsWithUnknownColumns, !hasDigits else { return self }
        let names: [ColumnRole?] = [.givenName, .familyName]
        return choosing(names + roles.dropFirst(2))
    }
}
