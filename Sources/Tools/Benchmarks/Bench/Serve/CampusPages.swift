import Classroom
import Storage

/// Times the same requests on two servers, one with a single class and one with a whole campus.
struct CampusPages {
    enum Page: String, CaseIterable {
        case catalogue, course, lab, input, account, join, start, dashboard, people
        case signIn = "sign-in"
        /// The administrator's page shows every class, so it cannot take the same time.
        case classes
    }

    /// A server, and the browsers of a learner, an instructor and an administrator.
    private struct Visitors {
        let (learner, newcomer): (ServeClient, ServeClient)
        let (instructor, administrator): (ServeClient, ServeClient)
        let link: String
        /// The id of the largest class.
        let largest: ClassID

        init(_ server: ServeProcess, _ store: BenchStore, sizes: [Int]) throws {
            let (progress, clock) = (try store.open(), WallTime.now())
            let classes = ClassStore(progress)
            let filled = try Campus.fill(classes, sizes: sizes)
            try store.schema?.vacuum()
            largest = filled[min(1, filled.count - 1)].id
            try classes.set(.instructor, of: filled[0].instructor.id, in: largest, clock: clock)
            func client(_ person: Person?) throws -> ServeClient {
                let client = try ServeClient(port: server.port)
                client.acceptsGzip = true
                if let person { client.signIn(try progress.startSession(for: person.id, clock: clock)) }
                return client
            }
            let person: Person = try progress.existingPerson(named: "Learner 0")
            link = "/me/" + (try progress.addLink(for: person.id, clock: clock))
            (learner, newcomer) = (try client(person), try client(nil))
            (instructor, administrator) = (try client(filled[0].instructor), try client(classes.setUp(clock: clock)))
        }

        func seconds(for page: Page, round: Int) throws -> Double {
            switch page {
            case .catalogue: return try learner.page("/").seconds
            case .course: return try learner.page("/courses/scale-out").seconds
            case .lab: return try learner.page(CampusPages.lab).seconds
            case .input: return try learner.type("\(round) + 1", on: CampusPages.lab, version: round).seconds
            case .account: return try learner.page("/account").seconds
            case .join:
                newcomer.signOut()
                return try Stopwatch.seconds { _ = try newcomer.join("Newcomer \(round)") }
            case .start: return try newcomer.type("1 + 1", on: CampusPages.lab, version: 0).seconds
            case .signIn:
                newcomer.signOut()
                return try Stopwatch.seconds { try newcomer.openLink(link) }
            case .dashboard: return try instructor.page(CampusPages.dashboard(ServeProcess.dashboard)).seconds
            case .people: return try instructor.page(ServeProcess.dashboard + "/people").seconds
            case .classes: return try administrator.page("/classes").seconds
            }
        }
    }

    /// Not one of `Campus.labs`, whose copied journals cannot be replayed.
    private static let lab = "/labs/scale-up/overview"

    /// The number of learners in each class of the campus.
    let sizes: [Int]
    let rounds: Int
    /// The medians with the first class only, and with all of them.
    private(set) var times: [(page: Page, small: Double, large: Double)] = []
    /// The medians of the dashboard and the list of people for the second class, which is ten times as large.
    private(set) var largeClass: (dashboard: Double, people: Double) = (0, 0)

    init(_ setup: ServeSetup, small: BenchStore, large: BenchStore) throws {
        let size: Int = setup.scaled(200)
        sizes = [size, 10 * size] + Array(repeating: size, count: 89)
        rounds = max(setup.scaled(41), 3)
        let smallServer = try ServeProcess(program: setup.program, store: small)
        defer { smallServer.stop() }
        let largeServer = try ServeProcess(program: setup.program, store: large)
        defer { largeServer.stop() }
        // The server closes idle connections, so the store that takes longer is filled first.
        let campus = try Visitors(largeServer, large, sizes: sizes)
        try measure([try Visitors(smallServer, small, sizes: [size]), campus])
    }

    private static func dashboard(_ path: String) -> String { "\(path)?lab=\(Campus.labs[0])" }

    /// The servers take turns, so that a load spike on the machine affects both.
    private mutating func measure(_ sites: [Visitors]) throws {
        var samples: [[Page: [Double]]] = [[:], [:]]
        for round in 0..<rounds {
            for page in Page.allCases {
                for index in round.isMultiple(of: 2) ? [0, 1] : [1, 0] {
                    samples[index][page, default: []].append(try sites[index].seconds(for: page, round: round))
                }
            }
        }
        times = Page.allCases.map { ($0, samples[0][$0]?.median ?? 0, samples[1][$0]?.median ?? 0) }
        let (instructor, path) = (sites[1].instructor, "/classes/\(sites[1].largest)")
        func median(_ path: String) throws -> Double {
            try (0..<9).map { _ in try instructor.page(path).seconds }.median
        }
        largeClass = (try median(Self.dashboard(path)), try median(path + "/people"))
    }
}

extension [Double] {
    var median: Double { isEmpty ? 0 : sorted()[count / 2] }
}
