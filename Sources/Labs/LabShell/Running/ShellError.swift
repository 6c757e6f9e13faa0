package import BSON
import QueryLanguage
import ShardCluster
package import ShellSyntax

/// An error in an input, with its source location and a remedy.
package struct ShellError: Error, Sendable, Hashable {
    /// The errors that hints and checks recognise. If the learner's code catches one and throws it again, only
    /// `notAFunction` is kept.
    package indirect enum Cause: Sendable, Hashable {
        case undefinedName(String)
        case unknownMethod(String)
        case notAFunction
        /// The string has the value and the member: "null (reading 'x')."
        case memberOfNull(String)
        /// `crashAfter` or a race has killed the function.
        case killed
    }

    /// "TypeError", "MongoServerError", ...; empty if the message needs none.
    package var name: String
    package var message: String
    package var span: SourceSpan?
    /// A hint for fixing the error; may be empty.
    package var remedy: String = ""
    /// Why a process did not start, if it has written that only to its log.
    package var loggedCause: String?
    /// Set if a command failed.
    package var code: Int32?
    package var codeName: String?
    /// The server's error labels, which tell a driver what to retry: "TransientTransactionError".
    package var labels: [String] = []
    /// The error's other properties: `keyValue`, `errInfo`, `writeErrors`, ...
    package var properties = BSONDocument()
    /// Printed below the message; may be several lines.
    package var details = ""
    /// Names the likely mistake. Unlike the remedy, it has its own line, and code that catches the error does not see it.
    package var hint: String?
    /// False for exceeded limits, which end the input even inside `try`.
    var isCatchable = true
    /// Set by `quit`, which unwinds an input like an error but is not reported as one.
    var exitCode: Int32?
    /// The status of the simulated program that has failed with this error.
    var exitStatus: Int32 = 1
    /// Whether a script has failed because the sandbox cannot run it.
    var isRefusal: Bool = false
    /// Whether the state from before the input must be restored: it has exceeded the step or memory limit.
    package var undoesInput = false
    package var cause: Cause?

    init(_ name: String, _ message: String, at span: SourceSpan? = nil, remedy: String = "", cause: Cause? = nil) {
        self.name = name
        self.message = message
        self.span = span
        self.remedy = remedy
        self.cause = cause
    }

    package init(_ diagnostic: SyntaxDiagnostic) {
        self.init("SyntaxError", diagnostic.message, at: diagnostic.span, remedy: diagnostic.remedy)
    }

    init(_ error: CommandError, at span: SourceSpan?) {
        self.init("MongoServerError", error.message, at: span)
        code = error.code
        codeName = error.codeName
    }

    func hasCode(_ code: ErrorCode) -> Bool { self.code == code.number }

    /// An error of a platform method, named after the service that answered.
    ///
    /// Load, charts and metrics have no server codes. An unreachable cluster stays the driver's error.
    init(_ error: CommandError, of method: String, at span: SourceSpan?) {
        self.init(error, at: span)
        for name in Self.fileProperties {
            if let value = error.extra?[name] { properties.append(name, value) }
        }
        switch method.prefix(while: { $0 != "." }) {
        case "ec2": name = "EC2Error"
        case "atlas": name = "AtlasError"
        case "files": name = "FileError"
        case "faults" where !error.isClusterUnreachable: own("FaultError")
        case "servers": own("ServerError")
        case "prometheus": own("PrometheusError")
        case "load" where !error.isClusterUnreachable: own("LoadError")
        case "charts" where !error.isClusterUnreachable: own("ChartError")
        case "databases" where !error.isClusterUnreachable: own("DatabaseError")
        case "alerts" where !error.isClusterUnreachable: own("AlertError")
        case "metrics" where !error.isClusterUnreachable: own("MetricError")
        default: break
        }
    }

    private mutating func own(_ name: String) {
        self.name = name
        code = nil
        codeName = nil
    }

    static func notAFunction(_ name: String, at span: SourceSpan, remedy: String = "") -> ShellError {
        ShellError("TypeError", "\(name) is not a function.", at: span, remedy: remedy, cause: .notAFunction)
    }

    static func limit(_ message: String, at span: SourceSpan? = nil, remedy: String, cause: Cause? = nil) -> ShellError
    {
        var error = ShellError("", message, at: span, remedy: remedy, cause: cause)
        error.isCatchable = false
        return error
    }

    /// The error that a replay reports for an input that was undone.
    package static var undoneEarlier: ShellError {
        var error = limit("This input exceeded the step or memory limit and was undone.", remedy: "")
        error.undoesInput = true
        return error
    }

    private static let maxTextBytes = 64 << 10

    /// A copy with truncated strings. Used for uncaught errors, which can quote values of any size.
    package var abridged: ShellError {
        let cut: (String) -> String = { $0.abridged(maxBytes: Self.maxTextBytes) }
        var error: ShellError = self
        (error.name, error.codeName) = (cut(name), codeName.map(cut))
        (error.message, error.remedy, error.details) = (cut(message), cut(remedy), cut(details))
        error.labels = labels.prefix(8).map(cut)
        return error
    }

    /// One line, as mongosh prints it: `MongoServerError[NamespaceNotFound]: ns not found`.
    package var text: String {
        let message = filePosition.map { "\($0.text): \(self.message)" } ?? message
        var prefix = name
        if let codeName { prefix += "[\(codeName)]" }
        var sentence = prefix.isEmpty || name == "SyntaxError" ? message : prefix + ": " + message
        if !labels.isEmpty { sentence += " [errorLabels: \(labels.joined(separator: ", "))]" }
        return remedy.isEmpty ? sentence : sentence + " " + remedy
    }

    /// The source line, and under it a caret at the column and the message. If the line is on the screen already, after a
    /// prompt of `promptWidth` columns, it is left out.
    package func rendered(source: String, promptWidth: Int? = nil) -> String {
        let text = self.text + (details.isEmpty ? "" : "\n" + details) + (hint.map { "\nHint: " + $0 } ?? "")
        guard let span else { return text }
        let sourceText = SourceText(source)
        let position = sourceText.position(of: span.start)
        let isVisible = promptWidth != nil && position.line == 1 && sourceText.lineCount == 1
        let indent = (isVisible ? promptWidth ?? 0 : 0) + position.column - 1
        let caret = String(repeating: " ", count: indent) + "^ " + text
        if isVisible { return caret }
        return sourceText.line(position.line) + "\n" + caret
    }
}

extension CommandError {
    /// The name of the error in the namespaces that simulate no real service. It keeps its code.
    func simulatedServiceName(of method: String) -> String? {
        switch method.prefix(while: { $0 != "." }) {
        case "traffic": "TrafficError"
        case "stress": "StressTestError"
        case "cost": "CostError"
        case "nodes": "NodeError"
        case "rebalancer": "RebalancerError"
        case "scaler": "ScalerError"
        case "elastic": "ElasticError"
        case "events": "EventError"
        case "cluster" where !isClusterUnreachable: "ClusterError"
        case "app" where !isClusterUnreachable: "AppError"
        case "pools" where !isClusterUnreachable: "PoolError"
        case "regions" where !isClusterUnreachable: "RegionError"
        default: nil
        }
    }

    /// The cluster can't be reached: there is none, or not yet.
    fileprivate var isClusterUnreachable: Bool { codeName == "HostUnreachable" }
}

/// Anything that ends an evaluation early.
enum Interruption: Error {
    case error(ShellError)
    /// A value that the learner's `throw` threw.
    case thrown(Value, SourceSpan)
    /// In a check: ordering or arithmetic with null or undefined.
    case noData(String, SourceSpan?)
}
