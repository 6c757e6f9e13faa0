import SQLDatabase

/// An invitation is a link that is made for somebody else. It works once, so a copy that its sender keeps opens nothing.
extension DataStore {
    /// Returns the link's token.
    ///
    /// - Parameter inviter: Nil for the command line.
    package func addInvitation(for person: PersonID, from inviter: PersonID?, clock: Int64) throws(StoreError) -> String
    {
        try write { db in
            let token = try Self.addLink(for: person, clock: clock, db)
            try db.execute(
                sql: "UPDATE link SET is_invitation = TRUE, inviter = ? WHERE hash = ?",
                arguments: [inviter, Token.hash(token)])
            return token
        }
    }

    /// Nil if the invitation has been used, or its sender is no longer an administrator or on the person's staff.
    package func person(withInvitation token: String) throws(StoreError) -> Person? {
        let query = """
            SELECT learner.* FROM link JOIN learner USING (person)
            WHERE hash = ? AND is_invitation AND (
                inviter IS NULL
                OR inviter IN (SELECT person FROM learner WHERE administrator)
                OR inviter IN (
                    SELECT staff.person FROM member AS staff JOIN member AS invited USING (class)
                    WHERE invited.person = link.person
                        AND (staff.role = 'instructor' OR staff.role = 'assistant' AND invited.role = 'learner')))
            """
        return try read { db in try Row.fetchOne(db, sql: query, arguments: [Token.hash(token)]).map(Person.init) }
    }

    /// Uses up all of the person's invitations, and returns the cookie of a session that shows their own link. Nil if
    /// the invitation is not valid.
    package func acceptInvitation(_ token: String) throws -> String? {
        try transaction {
            guard let person = try person(withInvitation: token) else { return nil }
            try write { db in
                try db.execute(sql: "DELETE FROM link WHERE person = ? AND is_invitation", arguments: [person.id])
            }
            return try startSessionWithLink(for: person.id)
        }
    }
}
