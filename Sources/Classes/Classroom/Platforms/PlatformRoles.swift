import SQLDatabase
import Storage

/// The roles that a platform's launch and its roster have given a member.
///
/// Normally the latest role applies. In Moodle the two can differ, so they are combined: a non-editing teacher is an
/// instructor in the launch and a learner in the roster, and "Switch role to Student" only changes the launch.
struct PlatformRoles {
    enum Source {
        /// Moodle lets only an editing teacher select content.
        case launch(isMoodle: Bool, selectsContent: Bool)
        case roster
    }

    private let person: PersonID
    private(set) var launch: Role?
    private(set) var roster: Role?

    init(of person: PersonID, in classID: ClassID, _ db: Database) throws {
        self.person = person
        let query = "SELECT launch_role, roster_role FROM platform_member WHERE class = ? AND person = ?"
        guard let row = try Row.fetchOne(db, sql: query, arguments: [classID, person]) else { return }
        launch = try row.decode(String?.self, atIndex: 0).flatMap(Role.init)
        roster = try row.decode(String?.self, atIndex: 1).flatMap(Role.init)
    }

    /// Records a role, and returns the one that the member has now.
    mutating func update(_ role: Role, from source: Source, in classID: ClassID, clock: Int64, _ db: Database) throws
        -> Role
    {
        switch source {
        case .launch(let isMoodle, let selectsContent):
            launch = isMoodle ? role : nil
            // An outdated roster must not keep a former instructor in their role.
            if roster ?? role > role, try !Self.isRosterCurrent(of: classID, clock: clock, db) { roster = nil }
            if launch == .instructor, roster == nil, !selectsContent {
                return try Self.mayBeInstructor(person, in: classID, db) ? .instructor : .assistant
            }
        case .roster:
            // The enrolment has changed since the last launch.
            if roster ?? role != role { launch = nil }
            roster = role
        }
        guard let launch, let roster else { return role }
        return launch > .learner && roster == .learner ? .assistant : max(launch, roster)
    }

    /// A Moodle launch alone appoints only a class's first instructor, because somebody has to set the class up.
    private static func mayBeInstructor(_ person: PersonID, in classID: ClassID, _ db: Database) throws -> Bool {
        let query = "SELECT person FROM member WHERE class = ? AND role = ?"
        let instructors = try PersonID.fetchAll(db, sql: query, arguments: [classID, Role.instructor.rawValue])
        return instructors.isEmpty || instructors.contains(person)
    }

    private static func isRosterCurrent(of classID: ClassID, clock: Int64, _ db: Database) throws -> Bool {
        let kind = PlatformList.Kind.roster
        let query = "SELECT 1 FROM platform_list WHERE class = ? AND kind = ? AND problem IS NULL AND fetched > ?"
        return try Int.fetchOne(db, sql: query, arguments: [classID, kind.rawValue, clock - 2 * kind.intervalSeconds])
            != nil
    }
}
