import LabFormat
import Testing

@testable import LabHosting

@Suite("Memory of a server")
struct MemoryTests {
    @Test(
        "Evicted attempts come back the same, even those that are not stored",
        arguments: [Mode.lab, .demo])
    func dropped(mode: Mode) async throws {
        let shop = try Shop()
        defer { shop.remove() }
        let attempt = shop.host().attempt(Shop.key(mode: mode))
        try await attempt.run("db.items.insertOne({ _id: 1 })", after: 0)
        let before = try await attempt.run("wait('1m')", after: 1)
        #expect(attempt.slot.evict() > 0)
        #expect(attempt.slot.heldBytes < 10_000)
        #expect(try await attempt.view().live.facts == before.facts)
    }

    @Test("All together they stay within the budget, and the work of all is there")
    func budget() async throws {
        let shop = try Shop()
        defer { shop.remove() }
        let budget = 4 << 20
        let host = shop.host(memoryBytes: budget)
        for number in 1...12 {
            let attempt = host.attempt(Shop.key("learner \(number)"))
            try await attempt.run("db.items.insertOne({ _id: \(number) })", after: 0)
            #expect(host.usage.bytes <= budget)
        }
        #expect((1..<12).contains(host.usage.attempts))
        for number in 1...12 {
            let live = try await host.attempt(Shop.key("learner \(number)")).view().live
            #expect(live.exchanges.map(\.text) == ["db.items.insertOne({ _id: \(number) })"])
        }
    }

    @Test("Demonstrations do not fill it either: in the end the oldest restart")
    func journals() async throws {
        let shop = try Shop()
        defer { shop.remove() }
        let host = shop.host(memoryBytes: 1 << 20)
        let text = "'\(String(repeating: "x", count: 60_000))'.length"
        for number in 1...30 {
            try await host.attempt(Shop.key("learner \(number)", mode: .demo)).run(text, after: 0)
        }
        #expect(host.usage.bytes <= 1 << 20)
        #expect(try await host.attempt(Shop.key("learner 1", mode: .demo)).view().live.exchanges.isEmpty)
    }

    @Test("Requests for labs that do not exist are forgotten")
    func unknown() async throws {
        let shop = try Shop()
        defer { shop.remove() }
        let host = shop.host()
        let kept = host.attempt(Shop.key())
        try await kept.run("1", after: 0)
        for number in 1...3_000 {
            let attempt = host.attempt(Shop.key(lab: "none/\(number)"))
            if number % 500 == 0 { await #expect(throws: HostingError.self) { try await attempt.view() } }
        }
        #expect(host.usage.slots <= 1_000)
        #expect(host.attempt(Shop.key()).slot === kept.slot)
    }

    @Test("Errors and snapshots are small enough to pass around")
    func inlineSizes() {
        #expect(MemoryLayout<HostingError>.size <= 64)
        #expect(MemoryLayout<LiveAttempt>.size <= 64)
    }

    @Test("The limit of a container or service counts, and the lowest of several")
    func container() {
        func limit(_ groups: String, _ files: [String: String]) -> Int? {
            MachineMemory.limit(groups: groups) { files[$0] }
        }
        let service = [
            "/sys/fs/cgroup/system.slice/memory.max": "max\n",
            "/sys/fs/cgroup/system.slice/lab.service/memory.max": "2000000\n",
        ]
        #expect(limit("0::/system.slice/lab.service\n", service) == 2_000_000)
        #expect(limit("0::/\n", ["/sys/fs/cgroup/memory.max": "3000000\n"]) == 3_000_000)
        #expect(limit("0::/\n", ["/sys/fs/cgroup/memory.max": "max\n"]) == nil)
        #expect(limit("", [:]) == nil)
    }
}
