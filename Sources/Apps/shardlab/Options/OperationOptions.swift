import ArgumentParser
import LabServer
import Storage
import SystemIO

extension LogSettings.Level: ExpressibleByArgument {}
extension LogSettings.Format: ExpressibleByArgument {}

/// The options of `serve` for logs, metrics and restarts.
struct OperationOptions: ParsableArguments {
    private static let drainRange = 0...600
    private static let defaultDrainSeconds = 5

    @Option(
        name: .customLong("log-level"),
        help: ArgumentHelp(
            "What to log. With info, every request is logged. "
                + "Defaults to $\(EnvironmentVariable.logLevel), or warning.",
            valueName: "level"))
    var level: LogSettings.Level?

    @Option(
        name: .customLong("log-format"),
        help: ArgumentHelp(
            "The format of the log on standard error. Defaults to $\(EnvironmentVariable.logFormat), or text.",
            valueName: "format"))
    var format: LogSettings.Format?

    @Option(
        name: .customLong("drain"),
        help: ArgumentHelp(
            "How long to keep serving after SIGTERM while /readyz fails. "
                + "(default: \(Self.defaultDrainSeconds) with PostgreSQL, otherwise 0)", valueName: "seconds"))
    var drain: Int?

    func validate() throws {
        if let drain, !Self.drainRange.contains(drain) {
            throw ValidationError("--drain must be between 0 and \(Self.drainRange.upperBound) seconds.")
        }
    }

    func drainSeconds(store: DataStore) -> Int { drain ?? (store.folder == nil ? Self.defaultDrainSeconds : 0) }

    func startLog() throws {
        LogSettings(
            level: try Self.choice(level, or: .logLevel),
            format: try Self.choice(format, or: .logFormat)
        ).apply()
    }

    func metricsToken() throws -> MetricsToken? {
        guard let text = EnvironmentVariable.metricsToken.value else { return nil }
        guard let token = MetricsToken(text) else {
            throw PlainError(
                "\(MetricsToken.variable) must be at least \(MetricsToken.minLength) ASCII characters without spaces. "
                    + "Create one with: openssl rand -hex 16")
        }
        return token
    }

    private static func choice<Choice: ExpressibleByArgument>(
        _ option: Choice?, or variable: EnvironmentVariable
    ) throws -> Choice? {
        guard option == nil, let text = variable.value else { return option }
        guard let choice = Choice(argument: text) else {
            throw PlainError("\(variable) must be one of \(Choice.allValueStrings.joined(separator: ", ")).")
        }
        return choice
    }
}
