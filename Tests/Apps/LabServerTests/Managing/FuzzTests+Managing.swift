import Classroom
import SimKernel
import Storage
import TestSupport
import Testing

@testable import LabServer
@testable import LabSites

extension FuzzTests {
    private static let roster = "First name,Last name,Email address\nAda,L,ada@example.org\nBo,C,bo@example.org\n"

    @Test("No form of the staff causes a server error or loses the administrator", .slow, arguments: UInt64(1)...2)
    func staffForms(seed: UInt64) async throws {
        let site = try ManagedSite()
        let users =
            try ["Ada L", "Bo", "Cy", "Di", "Ed"].map { try site.add($0) } + [site.instructor, site.administrator]
        try await site.upload(Multipart.file(Self.roster))
        var random = RandomStaffForms(generator: Generator(seed: seed), people: users.map(\.id))
        var statuses: Set<Int> = []
        for _ in 0..<120 {
            let (part, fields) = random.form()
            let path = part.isEmpty ? "/classes" : site.path(part)
            let user = part.isEmpty || random.number(below: 2) == 0 ? site.administrator : site.instructor
            let answer = try await site.post(path, fields: fields, as: user)
            try #require(answer.status < 500, "\(path) \(fields)")
            #expect(!answer.body.contains("<img"))
            statuses.insert(answer.status)
        }
        #expect(site.site.log.messages.isEmpty && statuses.isSuperset(of: [200, 303, 400, 404]))
        #expect(try !site.classes.administrators().isEmpty)
    }

    @Test("A damaged upload is read or refused", arguments: UInt64(1)...sampled(1, full: 2))
    func damagedUploads(seed: UInt64) async throws {
        let site = try ManagedSite()
        var random = RandomStaffForms(generator: Generator(seed: seed), people: [])
        let body = Multipart.body([("name=a", [1]), ("name=\"roster\"; filename=\"r.csv\"", Array(Self.roster.utf8))])
        var statuses: Set<Int> = []
        for round in 0..<600 {
            let damaged = random.damage(body)
            _ = damaged.withUnsafeBytes { try? MultipartForm($0, boundary: Multipart.boundary) }
            if round.isMultiple(of: 20) { statuses.insert(try await site.upload(damaged).status) }
        }
        #expect(statuses.subtracting([200]) == [303, 400] && site.site.log.messages.isEmpty)
    }
}

private struct RandomStaffForms {
    var generator: Generator
    let people: [String]

    private static let junk = ["", "0", "-1", "\(Int.max)", "\(Int.min)", "\0", " ", "me", ManagedSite.hostileName]
    private static let dates = ["", "", "2027-01-31T12:00", "2099-12-31T23:59", "2027-03-28T02:30", "2027-02-30T00:00"]
    private static let actions: [(part: String, names: [String])] = [
        ("", ClassListForm.Action.allCases.map(\.rawValue)), ("people", PeopleForm.Action.allCases.map(\.rawValue)),
        ("people/", PersonForm.Action.allCases.map(\.rawValue)), ("labs", LabsForm.Action.allCases.map(\.rawValue)),
        ("extensions", ExtensionsForm.Action.allCases.map(\.rawValue)),
        ("settings", SettingsForm.Action.allCases.map(\.rawValue)), ("labs/sample/shop", ["save"]),
        ("grades/", GradeForm.Action.allCases.map(\.rawValue)),
    ]

    mutating func number(below limit: Int) -> Int { Int(generator.next() % UInt64(limit)) }

    private mutating func pick<Value>(_ values: [Value]) -> Value { values[number(below: values.count)] }

    /// The part of the path below the class; empty for the list of classes.
    mutating func form() -> (part: String, fields: [(String, String)]) {
        let (part, actions) = pick(Self.actions)
        let values: [(String, [String])] = [
            ("do", actions), ("person", people), ("into", people), ("name", ["Fay", "Bo"]), ("confirmed", ["1", ""]),
            ("role", Role.allCases.map(\.rawValue)), ("entry", ["ada@example.org", "bo@example.org", "-"]),
            ("lab", ["sample/shop", ""]), ("due", Self.dates), ("due-sample/shop", Self.dates),
            ("course-due-shops", Self.dates), ("days", ["", "365"]), ("extension", people.map { "\($0) sample/shop" }),
            ("time-zone", ["UTC", "Pacific/Apia"]), ("admission", ["open", "closed"]), ("show", ["absent"]),
            ("opens", Self.dates), ("closes", Self.dates), ("late-percent", ["", "50"]), ("minutes", ["", "30"]),
            ("attempts", ["", "1"]), ("max-points", ["", "2.5"]), ("mode", ["lab"]), ("graded", ["on"]),
            ("points", ["1"]), ("reason", ["Why"]), ("extra-days", ["", "2"]), ("extra-percent", ["", "50"]),
        ]
        let fields: [(String, String)] = values.map { ($0.0, pick(number(below: 8) == 0 ? Self.junk : $0.1)) }
        if part == "grades/" { return ("people/\(pick(people))/grades/sample/shop", fields) }
        return (part == "people/" ? part + pick(people) : part, fields)
    }

    /// Replaces a few bytes with a piece of the body or of the syntax.
    mutating func damage(_ body: [UInt8]) -> [UInt8] {
        let syntax: [[UInt8]] = ["", "\r\n", "\"", ";", "--", "\r\n--\(Multipart.boundary)"].map { Array($0.utf8) }
        let piece: [UInt8] = pick(syntax + [[0xFF], Array(body.suffix(number(below: body.count)))])
        let start = number(below: body.count)
        var damaged = body
        damaged.replaceSubrange(start..<min(start + number(below: 6), body.count), with: piece)
        return damaged
    }
}
