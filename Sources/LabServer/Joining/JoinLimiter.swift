import Classroom
import Synchronization

/// Limits wrong join codes for each browser, for each network address and in total.
///
/// While a limit is reached the right code is refused too, or guessing could continue. But a classroom often shares
/// one address, so one learner must not be able to use up the allowance of all: a browser that is over its own limit is
/// not counted against its address, and a code that is already in use at an address has a far higher limit there.
final class JoinLimiter: Sendable {
    /// Each is an allowance that refills within a minute.
    static let maxPerBrowser = 10
    static let maxPerAddress = 60
    static let maxInTotal = 600
    static let maxWithCodeInUse = 3_000

    private static let refillTime = Duration.seconds(60)
    private static let inUseTime = Duration.seconds(30 * 60)
    private static let maxEntries = 20_000

    private enum Key: Hashable {
        case browser(String)
        case address(String)
        case total
        /// Also counts the codes that an address sends while it is over its limit.
        case flood(String)
        case inUse(JoinCode, address: String)

        var allowance: Int {
            switch self {
            case .browser: maxPerBrowser
            case .address: maxPerAddress
            case .total, .inUse: maxInTotal
            case .flood: maxWithCodeInUse
            }
        }
    }

    /// When each allowance is full again, or a code is no longer in use.
    private struct Expiries {
        var times: [Key: ContinuousClock.Instant] = [:]

        func allows(_ key: Key, at now: ContinuousClock.Instant) -> Bool {
            (times[key] ?? now) + refillTime / key.allowance <= now + refillTime
        }

        mutating func count(_ key: Key, at now: ContinuousClock.Instant) {
            set(key, to: max(times[key] ?? now, now) + refillTime / key.allowance, at: now)
        }

        mutating func set(_ key: Key, to time: ContinuousClock.Instant, at now: ContinuousClock.Instant) {
            if times.count >= maxEntries {
                times = times.filter { $0.value > now }
                if times.count >= maxEntries / 2 { times = times.filter { $0.key == .total } }
            }
            times[key] = time
        }
    }

    private let expiries = Mutex(Expiries())

    /// Notes that people at an address know a code, such as an instructor who shows it on the projector.
    func expect(_ code: JoinCode, from address: String, at now: ContinuousClock.Instant = .now) {
        expiries.withLock { $0.set(.inUse(code, address: address), to: now + Self.inUseTime, at: now) }
    }

    /// Counts an attempt, and returns whether its sender may learn the result.
    ///
    /// - Parameter rightCode: Nil if the code was wrong.
    func admits(
        _ rightCode: JoinCode?, browser: String, address: String, at now: ContinuousClock.Instant = .now
    ) -> Bool {
        let isAdmitted = expiries.withLock { expiries -> Bool in
            guard expiries.allows(.browser(browser), at: now), expiries.allows(.flood(address), at: now) else {
                return false
            }
            let isWithinLimits = expiries.allows(.address(address), at: now) && expiries.allows(.total, at: now)
            if let rightCode, isWithinLimits || expiries.times[.inUse(rightCode, address: address)] ?? now > now {
                return true
            }
            let keys: [Key] =
                [.browser(browser), .flood(address)] + (isWithinLimits ? [.address(address), .total] : [])
            for key in keys { expiries.count(key, at: now) }
            return isWithinLimits
        }
        if isAdmitted, let rightCode { expect(rightCode, from: address, at: now) }
        return isAdmitted
    }
}
