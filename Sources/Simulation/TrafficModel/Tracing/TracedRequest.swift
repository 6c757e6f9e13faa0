package import SimKernel

/// What happened to one request: its attempts, and the calls that servers made for them.
package struct TracedRequest: Sendable, Hashable {
    /// Later requests have higher numbers.
    package let id: Int
    /// The clients or the run that sent it; for a message, its call.
    package let source: String
    /// Its path, or "read" or "write". It is empty if all requests of the source are alike.
    package let operation: String
    package let began: Micros
    package var isMessage = false
    /// In the order in which they began, so a call follows the attempt that made it.
    package internal(set) var attempts: [TracedAttempt] = []
    /// The number of attempts that did not fit into the trace.
    package internal(set) var omitted = 0
    /// When the last work for it ended, which can be long after its answer.
    package internal(set) var ended: Micros?
    /// The position of the client's latest attempt.
    package internal(set) var latest = 0
    var openAttempts = 0

    /// When the client got its last answer or gave up.
    package var answered: Micros? { attempts[latest].answered }
    package var outcome: Outcome? { attempts[latest].outcome }

    /// Whether a server has worked to the end on an answer for which nobody was waiting.
    var hasLateAnswer: Bool { attempts.contains { $0.outcome == .timeout && $0.reply == .ok } }

    package func latency(at now: Micros) -> Micros { (answered ?? now) - began }
}

/// One attempt of a client or of a call. A lookup that a cache answers is an attempt without spans.
package struct TracedAttempt: Sendable, Hashable {
    package enum Lookup: Sendable {
        case hit, miss
        /// A miss that waits for the answer to an identical one.
        case coalesced
    }

    /// The position of the attempt whose server made this call; nil for the client's own.
    package var parent: Int?
    /// The service, balancer or pool that it is sent to.
    package let target: String
    package let began: Micros
    package var number = 1
    package var server: String?
    package var lookup: Lookup?
    /// Whether it only hands a message to a queue. The message is a request of its own.
    package var isPublication = false
    /// Each lasts until the next one starts, and the last until `ended`. A retry begins with its pause.
    package internal(set) var spans: [TracedSpan] = []
    package var limits: [TracedLimit] = []
    /// When the caller got an answer or gave up, and what it saw.
    package internal(set) var answered: Micros?
    package internal(set) var outcome: Outcome?
    /// What the server replied, even if nobody was waiting.
    package internal(set) var reply: Outcome?
    package internal(set) var ended: Micros?
    /// A driver's name for the error.
    package var error: String?
    package var isStale = false
    /// How long the server's workers had all been busy with the same requests when it arrived, if that was long.
    package internal(set) var stalledFor: Micros?
    /// Whether the retry budget prevented a further attempt.
    package internal(set) var isOverBudget = false

    package init(to target: String, at now: Micros) {
        self.target = target
        began = now
    }

    /// Ends the current span. Those that were foreseen to start later have not happened.
    package mutating func enter(_ span: TracedSpan) {
        dropSpans(from: span.start)
        spans.append(span)
    }

    mutating func dropSpans(from time: Micros) {
        while let last = spans.last, last.start >= time { spans.removeLast() }
    }

    package mutating func answer(_ outcome: Outcome, at now: Micros) {
        answered = now
        self.outcome = outcome
    }
}

package struct TracedSpan: Sendable, Hashable {
    package enum Kind: Sendable {
        /// Waits for a worker, in a message queue, for a connection, for a core, or for a suitable member.
        case worker, message, connection, core, primary, member
        /// Waits before a retry, or for the answer to an identical cache miss.
        case pause, fetch
        case work, disk
        /// Waits for calls to other services, or for other members of the cluster.
        case call, cluster
        case network
    }

    package let kind: Kind
    package let start: Micros
    /// For a queue: the requests before this one when it arrived.
    package var ahead = 0
    /// The workers, connections or cores that were in use then, and the workers among them that waited for a call.
    package var busy = 0
    package var blocked = 0

    package init(_ kind: Kind, at start: Micros, ahead: Int = 0, busy: Int = 0) {
        self.kind = kind
        self.start = start
        self.ahead = ahead
        self.busy = busy
    }
}

/// A timeout that ran during an attempt.
package struct TracedLimit: Sendable, Hashable {
    package struct Setting: Sendable, Hashable {
        /// The clients, call or service that has the option; empty for a driver's.
        package let owner: String
        package let option: String
        package let length: Micros

        package init(_ option: String, of owner: String = "", length: Micros) {
            self.owner = owner
            self.option = option
            self.length = length
        }
    }

    package let setting: Setting
    package let start: Micros
    /// Whether it ended the attempt.
    package var hasExpired: Bool

    package init(_ setting: Setting, from start: Micros, hasExpired: Bool) {
        self.setting = setting
        self.start = start
        self.hasExpired = hasExpired
    }
}
