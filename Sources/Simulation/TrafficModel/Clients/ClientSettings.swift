package import SimKernel

/// The configuration of a group of clients.
package struct ClientSettings: Sendable, Hashable {
    package enum Load: Sendable, Hashable {
        /// Requests arrive at a rate, regardless of earlier answers.
        case open(RateSchedule)
        /// A fixed number of users, each of whom waits for an answer before sending again.
        case closed(Users)
    }

    package struct Users: Sendable, Hashable {
        package var count: Int
        /// The pause between an answer and the next request: an exponential mean, or the exact time if `isFixed`.
        package var thinkTime: Micros
        package var isFixed = false
        /// The interval between a user's scheduled requests, however long each takes. It replaces `thinkTime`.
        package var pacing: Micros?
        /// Users start one by one over this time.
        package var ramp: Micros = 0
        /// How long a user stays before a new one takes their place; nil for no limit.
        var sessionLength: Micros?
    }

    package struct Endpoint: Sendable, Hashable {
        package var path: String
        /// The endpoint's share of the requests is its weight divided by the sum of all weights.
        package var weight: Double
    }

    /// The retry policy.
    package struct Retries: Sendable, Hashable {
        /// The maximum number of attempts, including the first.
        package var attempts = 3
        /// The delay before the first retry.
        package var backoff: Micros = .milliseconds(100)
        package var factor = 2.0
        package var longest: Micros = .seconds(10 as Int64)
        /// Whether each delay is multiplied by a random fraction.
        package var hasJitter = true
        /// The retry budget, in retries per request; nil for no limit.
        package var budget: Double?
    }

    /// The settings of the circuit breaker.
    package struct Breaker: Sendable, Hashable {
        /// The failure rate at which it opens.
        package var threshold = 0.5
        /// The number of recent attempts that the failure rate covers.
        package var window = 100
        /// The minimum number of attempts before it can open.
        package var minimum = 20
        /// How long it stays open.
        package var open: Micros = .seconds(30 as Int64)
        /// The number of trial attempts while half-open.
        package var probes = 10
    }

    package var name: String
    /// A balancer or a service.
    package var target: String
    package var load: Load
    package var endpoints = [Endpoint(path: "/", weight: 1)]
    package var headers: [BalancerSettings.Header] = []
    /// The timeout of each attempt.
    package var timeout: Micros? = defaultTimeout
    package var retries: Retries?
    package var breaker: Breaker?
    package var duration: Micros?
    /// The number of users that an open load's requests are randomly assigned to; 0 gives each request a new user.
    package var population = 0
    /// Nil if no two requests have the same key.
    var keys: PopularKeys?
    package var region: String?
    /// Every request is kept as a record until `takeRecords` fetches it.
    package var isRecorded = false

    static let defaultTimeout: Micros = .seconds(10 as Int64)

    var userCount: Int {
        if case .closed(let users) = load { users.count } else { population }
    }

    package init(name: String, target: String, load: Load) {
        self.name = name
        self.target = target
        self.load = load
    }
}
