import ArgumentParser
import LabServer
import SystemIO

/// The port at which a server answers.
struct PortOption: ParsableArguments {
    static let usual = 8137

    @Option(help: "The port; 0 takes any that is free.")
    var port: Int?

    func validate() throws {
        if let port, !(0...65_535).contains(port) { throw ValidationError("--port must be from 0 to 65535.") }
    }

    /// Runs a server until the process is told to end. `greeting` is printed once it answers, and gets the port.
    func run(_ server: SiteServer, greeting: @escaping @Sendable (Int) -> [String]) throws(Problem) {
        do throws(SiteServer.Failure) {
            try server.run(port: port ?? Self.usual, orAnyFree: port == nil) { port in
                for line in greeting(port) { try? Console.print(line) }
            }
        } catch {
            throw Problem(error.description)
        }
    }
}
