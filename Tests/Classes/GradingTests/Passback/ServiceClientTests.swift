import Classroom
import LTI
import Storage
import StoreTestSupport
import Synchronization
import SystemIO
import Testing

@Suite("Tokens, scopes and pages")
struct ServiceClientTests {
    private func client(of simulated: SimulatedPlatform) -> ServiceClient {
        let origin: String = simulated.origin
        let platform = LearningPlatform(
            name: "", issuer: origin, clientID: "tool", authURL: origin, tokenURL: "\(origin)/token", jwksURL: origin,
            deployments: [], serviceOrigins: ["https://second.example"])
        return ServiceClient(
            platform, transport: simulated.send, key: { try PlatformCourse.key.get() }, now: { simulated.now })
    }

    @Test func aTokenIsCachedUntilItExpiresOrIsRefused() throws {
        let platform = SimulatedPlatform(.canvas)
        let client: ServiceClient = client(of: platform)
        let paths: () throws -> [Substring] = {
            platform.state.withLock { $0.requests = [] }
            _ = try client.lineItems(at: "\(platform.origin)/items", scope: .lineItems)
            return platform.requests.map { $0.url.dropFirst(platform.origin.count) }
        }
        #expect(try paths() == ["/token", "/items"])
        #expect(try paths() == ["/items"])
        platform.state.withLock { $0.now += 3_590 }
        #expect(try paths() == ["/token", "/items"])
        platform.state.withLock { $0.tokens = [:] }
        #expect(try paths() == ["/items", "/token", "/items"])
    }

    @Test(arguments: SimulatedPlatform.Product.allCases)
    func aWithheldScopeIsNamedAndAGrantedOneIsUsed(on product: SimulatedPlatform.Product) throws {
        let course = try PlatformCourse(product)
        try course.solve(as: course.launch("ada"))
        course.platform.state.withLock { $0.scopes = [] }
        try course.run()
        #expect(try course.report.unsent.map(\.problem) == [ServiceError.withheld(.scores).description])
        #expect(try course.report.lists[.roster]?.problem == ServiceError.withheld(.members).description)
        course.platform.state.withLock { $0.scopes = [.scores] }
        try course.launch("grace", as: "Instructor")
        try course.run()
        #expect(course.platform.percent(of: "ada") == 25)
    }

    @Test(arguments: [
        ("https://elsewhere.example/items", nil, 0, "https://elsewhere.example is not a registered address"),
        ("http://lms.example/items", nil, 0, "The platform gave an address that is not"),
        ("https://lms.example/items", "https://second.example/items", 2, "The next page of the platform's list is on"),
        ("https://lms.example/items", "https://lms.example/items", 2, "The platform's list has no last page."),
    ])
    func addressesAreChecked(url: String, next: String?, requests: Int, reason: String) {
        let platform = SimulatedPlatform(.canvas)
        platform.setFault {
            $0.body != nil ? $1() : SimulatedPlatform.reply(200, [], [("link", "<\(next ?? "")>;rel=next")])
        }
        let error = #expect(throws: ServiceError.self) {
            try client(of: platform).lineItems(at: url, scope: .lineItems)
        }
        #expect(error?.description.hasPrefix(reason) == true && platform.requests.count == requests)
    }

    @Test func canvasThrottlesWith403() {
        let platform = SimulatedPlatform(.canvas)
        platform.setFault {
            $0.body != nil ? $1() : SimulatedPlatform.reply(403, "403 Forbidden (Rate Limit Exceeded)")
        }
        let error = #expect(throws: ServiceError.self) {
            try client(of: platform).results(in: platform.lineItem(0), of: "a")
        }
        #expect(error?.kind == .unavailable(retryAfterSeconds: nil))
    }
}
