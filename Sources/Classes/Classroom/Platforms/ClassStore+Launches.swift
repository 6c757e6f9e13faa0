package import LTI
import SQLDatabase
package import Storage
import SystemIO

/// Who has launched, and into which class.
package struct AcceptedLaunch: Sendable {
    package let person: Person
    package let labClass: LabClass
    /// The role in the class, which is never `administrator`.
    package let role: Role
}

extension ClassStore {
    /// Consumes the launch's nonce, and creates or updates its class, person and membership.
    ///
    /// - Parameter expires: When the login that the nonce belongs to expires.
    /// - Throws: `LTIError` if the nonce has been used, or the person has no role in the course.
    package func accept(_ launch: Launch, from platform: Int64, expires: Int64, clock: Int64) throws -> AcceptedLaunch {
        guard let platformRole = Role(platformRoles: launch.member.roles) else {
            throw LTIError("The user has no role as a learner, assistant or instructor in this course.")
        }
        let adoptsDates: Bool = try self.platform(id: platform)?.platform.updatesDueDates != false
        let accepted: AcceptedLaunch? = try progress.write { db in
            guard try Self.takeNonce(launch.claims["nonce"].string ?? "", expires: expires, clock: clock, db) else {
                return nil
            }
            let labClass: LabClass = try Self.labClass(
                for: launch, from: platform, adoptsDates: adoptsDates, clock: clock, db)
            let (person, role): (Person, Role) = try Self.enrol(
                launch.member, as: platformRole,
                by: .launch(isMoodle: launch.isFromMoodle, selectsContent: launch.message != .resourceLink),
                from: platform,
                in: labClass.id, clock: clock, db)
            try Self.recordLaunch(by: person.id, in: labClass.id, clock: clock, db)
            return AcceptedLaunch(person: person, labClass: labClass, role: role)
        }
        guard let accepted else { throw LTIError("The launch was replayed: its nonce has been used already.") }
        return accepted
    }

    /// A nonce is kept for as long as a server with a slow clock would accept its login.
    private static func takeNonce(_ nonce: String, expires: Int64, clock: Int64, _ db: Database) throws -> Bool {
        try db.execute(sql: "DELETE FROM used_nonce WHERE expires < ?", arguments: [clock - Launch.maxSkewSeconds])
        try db.execute(
            sql: "INSERT INTO used_nonce (nonce, expires) VALUES (?, ?) ON CONFLICT DO NOTHING",
            arguments: [nonce, expires])
        return db.changesCount == 1
    }

    private static func labClass(
        for launch: Launch, from platform: Int64, adoptsDates: Bool, clock: Int64, _ db: Database
    ) throws
        -> LabClass
    {
        let query = """
            SELECT class.* FROM platform_context JOIN class ON class.id = platform_context.class
            WHERE platform = ? AND deployment = ? AND context = ?
            """
        if let row = try Row.fetchOne(db, sql: query, arguments: [platform, launch.deployment, launch.contextID]) {
            return try LabClass(row)
        }
        let name: String = launch.contextTitle.flatMap(usableName) ?? "Untitled course"
        var labClass: LabClass = try addClass(named: name, admission: .closed, clock: clock, db)
        labClass.adoptsDates = adoptsDates
        labClass.awaitsRules = try mayHaveLostRules(launch, from: platform, db)
        try db.execute(
            sql: """
                UPDATE class SET adopts_dates = :dates, awaits_rules = :waits WHERE id = :class;
                INSERT INTO platform_context (class, platform, deployment, context)
                    VALUES (:class, :platform, :deployment, :context)
                """,
            arguments: [
                "dates": adoptsDates, "class": labClass.id, "platform": platform,
                "deployment": launch.deployment, "context": launch.contextID, "waits": labClass.awaitsRules,
            ])
        return labClass
    }

    /// Keeps a person's launch times strictly increasing, even within one second and across servers.
    private static func recordLaunch(by person: PersonID, in classID: ClassID, clock: Int64, _ db: Database) throws {
        let others = "SELECT COALESCE(MAX(launched), 0) FROM platform_member WHERE person = ? AND class <> ?"
        let latest: Int64 = try Int64.fetchOne(db, sql: others, arguments: [person, classID]) ?? 0
        try db.execute(
            sql: "UPDATE platform_member SET launched = ? WHERE class = ? AND person = ?",
            arguments: [max(clock, latest + 1), classID, person])
    }
}
