package import LTI
import SQLDatabase
package import Storage

/// People who come from a platform. They are identified only by the platform's user id, never by name.
extension ClassStore {
    /// For somebody whose name is withheld or cannot be used.
    private static let placeholderName = "Participant"

    /// Adds each person to the class with the platform's role. Returns nil for those without a role or a valid subject.
    package func enrol(_ members: [PlatformMember], in classID: ClassID, clock: Int64) throws(StoreError)
        -> [Person?]
    {
        try progress.write { db in
            let query = "SELECT platform FROM platform_context WHERE class = ?"
            guard let platform = try Int64.fetchOne(db, sql: query, arguments: [classID]) else {
                throw StoreError.rejected("The class does not belong to a platform.")
            }
            return try members.map { member -> Person? in
                guard member.hasValidSubject, let role = Role(platformRoles: member.roles) else { return nil }
                return try Self.enrol(member, as: role, by: .roster, from: platform, in: classID, clock: clock, db)
                    .person
            }
        }
    }

    package func hasPlatformAccount(_ person: Person) throws(StoreError) -> Bool {
        try progress.read { db in
            try Int.fetchOne(db, sql: "SELECT 1 FROM platform_user WHERE person = ?", arguments: [person.id]) != nil
        }
    }

    static func enrol(
        _ member: PlatformMember, as platformRole: Role, by source: PlatformRoles.Source, from platform: Int64,
        in classID: ClassID, clock: Int64, _ db: Database
    ) throws -> (person: Person, role: Role) {
        var person: Person = try self.person(for: member, of: platform, clock: clock, db)
        var roles = try PlatformRoles(of: person.id, in: classID, db)
        let role: Role = try roles.update(platformRole, from: source, in: classID, clock: clock, db)
        let key: StatementArguments = [classID, person.id]
        let former: Role? = try String.fetchOne(
            db, sql: "SELECT role FROM member WHERE class = ? AND person = ?", arguments: key
        ).flatMap(Role.init)
        if former == nil, try hasMember(named: person.name, in: classID, db) {
            try assignUniqueName(like: person.name, to: &person, joining: classID, db)
        }
        if former.map({ $0 < role }) ?? true { try revokeLinks(of: person, db) }
        if former != role { try set(role, of: person.id, in: classID, clock: clock, db) }
        try db.execute(
            sql: """
                INSERT INTO platform_member (class, person, subject, launch_role, roster_role, identifier)
                VALUES (?, ?, ?, ?, ?, ?)
                ON CONFLICT (class, person) DO UPDATE SET subject = excluded.subject,
                    launch_role = excluded.launch_role, roster_role = excluded.roster_role,
                    identifier = COALESCE(excluded.identifier, platform_member.identifier)
                """,
            arguments: [
                classID, person.id, member.subject, roles.launch?.rawValue, roles.roster?.rawValue, member.identifier,
            ])
        return (person, role)
    }

    /// A name that was changed here stays until the platform's name changes.
    private static func person(
        for member: PlatformMember, of platform: Int64, clock: Int64, _ db: Database
    ) throws -> Person {
        let name: String? = member.name.flatMap(usableName)
        let query = """
            SELECT learner.*, platform_user.name AS sent_name FROM platform_user JOIN learner USING (person)
            WHERE platform = ? AND subject = ?
            """
        guard let row = try Row.fetchOne(db, sql: query, arguments: [platform, member.subject]) else {
            var person: Person = try DataStore.addPerson(named: name ?? placeholderName, clock: clock, db)
            if name == nil, person.learner != person.name { try rename(&person, to: person.learner, db) }
            try db.execute(
                sql: "INSERT INTO platform_user (platform, subject, person, name) VALUES (?, ?, ?, ?)",
                arguments: [platform, member.subject, person.id, name])
            return person
        }
        var person = try Person(row)
        guard let name, try name != row.decode(String?.self, forColumn: "sent_name") else { return person }
        try db.execute(
            sql: "UPDATE platform_user SET name = ? WHERE platform = ? AND subject = ?",
            arguments: [name, platform, member.subject])
        if LearnerName.key(name) == LearnerName.key(person.name) {
            try rename(&person, to: name, db)
        } else {
            try assignUniqueName(like: name, to: &person, joining: nil, db)
        }
        return person
    }

    /// Normalizes a name, and truncates it so that a number can be appended. Nil if it is empty or reserved.
    static func usableName(_ text: String) -> String? {
        let start = String(String.UnicodeScalarView(text.unicodeScalars.prefix(LearnerName.maxLength - 10)))
        return LearnerName.normalized(start).flatMap { LearnerName.isReserved($0) ? nil : $0 }
    }

    /// Names are unique in each class, so a duplicate name gets a number.
    private static func assignUniqueName(
        like name: String, to person: inout Person, joining classID: ClassID?, _ db: Database
    ) throws {
        var classes = try ClassID.fetchAll(db, sql: "SELECT class FROM member WHERE person = ?", arguments: [person.id])
        if let classID { classes.append(classID) }
        var (candidate, tries): (String, Int) = (name, 0)
        while try classes.contains(where: { try hasMember(named: candidate, in: $0, db) }) {
            tries += 1
            let hasNumber: Bool = tries == 1 && person.learner.hasPrefix("\(name) (")
            let number: Int = tries < 10 ? tries + 1 : Int.random(in: 11..<1_000_000)
            candidate = hasNumber ? person.learner : "\(name) (\(number))"
        }
        try rename(&person, to: candidate, db)
    }

    private static func rename(_ person: inout Person, to name: String, _ db: Database) throws {
        guard name != person.name else { return }
        try DataStore.setName(name, of: person, db)
        person.name = name
    }

    /// An instructor can create a link for a learner and keep it. It must not open a class or a role that the person
    /// gets later. Without any link, all sessions were started by launches, and they continue.
    private static func revokeLinks(of person: Person, _ db: Database) throws {
        guard !person.isAdministrator else { return }
        try db.execute(sql: "DELETE FROM link WHERE person = ?", arguments: [person.id])
        if db.changesCount > 0 { try db.execute(sql: "DELETE FROM session WHERE person = ?", arguments: [person.id]) }
    }
}
