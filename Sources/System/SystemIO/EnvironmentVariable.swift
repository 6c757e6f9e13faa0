import Foundation

/// The environment variables that configure shardlab.
package enum EnvironmentVariable: String, CaseIterable, Sendable, CustomStringConvertible {
    case labs = "SHARDLAB_LABS"
    case store = "SHARDLAB_STORE"
    case logLevel = "SHARDLAB_LOG_LEVEL"
    case logFormat = "SHARDLAB_LOG_FORMAT"
    case metricsToken = "SHARDLAB_METRICS_TOKEN"
    case sandboxPassword = "SHARDLAB_PASSWORD"
    case mongoDBPassword = "SHARDLAB_MONGODB_PASSWORD"
    case python = "SHARDLAB_PYTHON"
    case assertions = "SHARDLAB_ASSERTIONS"
    case assets = "SHARDLAB_ASSETS"
    case dataHome = "XDG_DATA_HOME"
    case noColour = "NO_COLOR"
    case pager = "PAGER"
    case certificates = "SSL_CERT_FILE"
    case notifySocket = "NOTIFY_SOCKET"
    case gitHubWorkspace = "GITHUB_WORKSPACE"
    case timeZones = "TZDIR"

    package var description: String { rawValue }

    package var value: String? { Self.value(named: rawValue) }

    /// An empty variable counts as unset.
    package static func value(named name: String) -> String? {
        ProcessInfo.processInfo.environment[name].flatMap { $0.isEmpty ? nil : $0 }
    }

    /// The description in the command reference and the man page.
    package var meaning: String {
        switch self {
        case .labs: "The default for --labs: a folder or pack file with your own labs."
        case .store: "The default for --store: the URL of a PostgreSQL database. --data-dir takes precedence."
        case .logLevel: "The default for serve --log-level."
        case .logFormat: "The default for serve --log-format."
        case .metricsToken: "The bearer token that lets a scraper read /metrics of a class server."
        case .sandboxPassword: "The default for sandbox --password."
        case .mongoDBPassword: "The password for shell --uri, if the connection string has none."
        case .python: "The Python interpreter that bench uses for pymongo and SimPy."
        case .assertions: "If it is not empty, shardlab checks its invariants after every input, and stops at a bug."
        case .assets: "For development: the folder from which to read the pages' style sheets and scripts."
        case .dataHome: "The parent of the default data folder. Defaults to ~/.local/share."
        case .noColour: "Turns off colour if it is not empty."
        case .pager: "The program that shows the manual at a terminal. Defaults to less."
        case .certificates: "The certificate authorities to trust for learning platforms, instead of the system's."
        case .notifySocket: "Set by systemd. The server reports there when it is ready."
        case .gitHubWorkspace: "The root of the paths in --format github, in a checkout without .git."
        case .timeZones: "The folder of time zone files for deadlines, instead of the system's."
        }
    }
}
