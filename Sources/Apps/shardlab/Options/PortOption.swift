import ArgumentParser
import LabServer
import SystemIO

/// The option `--port`.
struct PortOption: ParsableArguments {
    static let defaultPort = 8137

    @Option(
        help:
            "The port to listen on. Use 0 for any free port. (default: \(defaultPort), or a free one if that is in use)"
    )
    var port: Int?

    func validate() throws {
        if let port, !(0...65_535).contains(port) { throw ValidationError("--port must be between 0 and 65535.") }
    }

    /// Throws if `run` would fail because of the port or the address.
    func checkIsAvailable(on address: String) throws {
        do throws(SiteServer.Failure) {
            try SiteServer.checkCanListen(on: address, port: port ?? 0)
        } catch {
            throw PlainError(error.description)
        }
    }

    /// Runs a server until the process is told to stop. `greeting` gets the port, and is printed once it is listening.
    func run(_ server: SiteServer, greeting: @escaping @Sendable (Int) -> [String]) throws {
        do throws(SiteServer.Failure) {
            try server.run(port: port ?? Self.defaultPort, orAnyFree: port == nil) { port in
                for line in greeting(port) { try? Console.print(line) }
            }
        } catch {
            throw PlainError(error.description)
        }
    }
}
