import Testing

@testable import LabServer

@Suite("The host names that a site answers to")
struct HostRuleTests {
    @Test(
        "Allows loopback names always, and other names only if configured",
        arguments: [
            ("localhost", true), ("localhost:8137", true), ("127.0.0.1:8137", true), ("[::1]:8137", true),
            ("LOCALHOST", true), ("labs.example.org:80", true), ("evil.example", false),
            ("127.0.0.1.evil.example", false),
            ("", false), ("localhost.evil.example:8137", false),
        ])
    func names(authority: String, isAllowed: Bool) {
        let rule = HostRule(.personalLinks(hostNames: ["labs.example.org"]))
        #expect(rule.allows(authority) == isAllowed)
    }

    @Test("Allows IP addresses if others may join")
    func addresses() {
        let rule = HostRule(.personalLinks(hostNames: []))
        #expect(!HostRule(.owner).allows("192.168.1.5"))
        #expect(rule.allows("192.168.1.5:8137"))
        #expect(rule.allows("[fe80::1]:8137"))
        #expect(!rule.allows("192.168.1.5.evil.example"))
    }
}
