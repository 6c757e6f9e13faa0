import Classroom
import Foundation
import LabEngine
import LabHosting
import Storage

/// Limits wrong join codes for each browser, for each network address and in total.
///
/// While a limit is reached the right code is refused too, or guessing could continue. But a classroom often shares
/// one address, so one learner must not be able to use up the allowance of all: a browser that is over its own limit is
/// not counted against its address, and a code that is already in use at an address has a far higher limit there.
/// Clients without a cookie cannot be told apart, so they have their own allowances at each address.
///
/// The counts are in the store, so the limits hold for all servers together.
final class JoinLimiter: Sendable {
    /// Each limit is a token bucket that refills within a minute.
    static let maxPerBrowser = 10
    static let maxPerAddress = 60
    static let maxInTotal = 600
    static let maxWithCodeInUse = 3_000

    private static let refillMs: Int64 = 60_000
    private static let inUseMs: Int64 = 30 * 60_000
    /// A code that stays in use is recorded again only this often, because that needs a write.
    private static let renewalMs: Int64 = 5 * 60_000

    /// A token bucket. Its entry in the store is the time at which it is full again.
    private struct Allowance {
        let name: String
        let stepMs: Int64

        init(_ name: String, _ count: Int) { (self.name, stepMs) = (name, refillMs / Int64(count)) }
    }

    private let store: DataStore
    private let expected = BoundedCache<String, Void>(lifetime: .milliseconds(renewalMs))

    init(_ store: DataStore) {
        self.store = store
    }

    /// Records that a code is in use at an address, such as when an instructor shows it on the projector.
    func expect(_ code: JoinCode, from address: String, using services: SiteServices) async {
        let name: String = Self.inUse(code, at: address)
        // If the store cannot be written, the page must still be shown.
        try? await expected.value(for: name) {
            _ = try? await services.query { [store] _ in
                let now: Int64 = Self.nowMs
                try store.updateRateLimits([name], clockMs: now) { Self.renew(name, in: &$0, at: now) }
            }
        }
    }

    /// Counts an attempt, and returns whether its sender may learn the result. This blocks.
    ///
    /// - Parameter rightCode: Nil if the code was wrong.
    func admits(
        _ rightCode: JoinCode?, browser: String, address: String, hasCookie: Bool = true, atMs now: Int64 = nowMs
    ) throws -> Bool {
        let group: String = hasCookie ? address : "\(address) without cookie"
        // The flood allowance also counts the codes that an address sends while it is over its limit.
        let own = [
            Allowance("browser \(browser)", Self.maxPerBrowser), Allowance("flood \(group)", Self.maxWithCodeInUse),
        ]
        let shared = [Allowance("address \(group)", Self.maxPerAddress), Allowance("total", Self.maxInTotal)]
        let inUse: String? = rightCode.map { Self.inUse($0, at: address) }
        let names: [String] = (own + shared).map(\.name) + [inUse].compactMap(\.self)
        return try store.updateRateLimits(names, clockMs: now) { times -> Bool in
            func isLeft(_ allowance: Allowance) -> Bool {
                (times[allowance.name] ?? now) + allowance.stepMs <= now + Self.refillMs
            }
            guard own.allSatisfy(isLeft) else { return false }
            let isWithinLimits: Bool = shared.allSatisfy(isLeft)
            if let inUse, isWithinLimits || times[inUse] != nil {
                Self.renew(inUse, in: &times, at: now)
                return true
            }
            for allowance in own + (isWithinLimits ? shared : []) {
                times[allowance.name, default: now] += allowance.stepMs
            }
            return isWithinLimits
        }
    }

    private static var nowMs: Int64 { Int64(Date().timeIntervalSince1970 * 1_000) }

    private static func inUse(_ code: JoinCode, at address: String) -> String { "code \(code) \(address)" }

    private static func renew(_ name: String, in times: inout [String: Int64], at now: Int64) {
        if times[name] ?? now < now + inUseMs - renewalMs { times[name] = now + inUseMs }
    }
}
