extension RosterHeader {
    /// The identifiers that releases up to 0.14.0 recognised, apart from e-mail addresses.
    private static let keyTitles: Set<String> = Set(
        [
            "id", "sis user id", "sis login id", "integration id", "id number", "student id", "username", "login",
            "netid", "net id", "user id", "userid", "user name", "login id", "campus id", "student number",
            "matrikelnummer", "id-nummer", "anmeldename", "numéro d'identification", "nom d'utilisateur",
            "número de id", "nombre de usuario", "codice identificativo", "gebruikersnaam", "número de identificação",
        ].map(ColumnTitle.key))

    /// A member's match is stored as the first identifier of their entry, so no other title may come before these.
    func keyColumnsFirst(_ columns: [Int]) -> [Int] {
        let first = columns.filter { Self.keyTitles.contains(ColumnTitle.key(titles[$0])) }
        return first + columns.filter { !first.contains($0) }
    }
}
