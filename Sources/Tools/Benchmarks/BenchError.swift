package import SystemIO

/// A benchmark, a swarm or the fuzzer failed.
package struct BenchError: UserError {
    package let message: String
    package let kind: UserErrorKind

    init(_ message: String, kind: UserErrorKind = .invalidInput) {
        self.message = message
        self.kind = kind
    }
}
