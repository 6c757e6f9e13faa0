import ArgumentParser
import BSON
import Foundation
import LabSandbox
import ShardCluster
import SystemIO

/// Who can connect to `shardlab sandbox`.
struct SandboxAccessOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The IP address to listen on. A non-loopback address requires --user and a password.", valueName: "address")
    )
    var host = "127.0.0.1"

    @Option(help: ArgumentHelp("Require a login, and create this user with the role root.", valueName: "name"))
    var user: String?

    @Option(
        help:
            "The user's password. Others on this machine can see it; prefer $\(EnvironmentVariable.sandboxPassword)."
    )
    var password: String?

    var address: String { host == "localhost" ? "127.0.0.1" : host }

    private var secret: String { password ?? EnvironmentVariable.sandboxPassword.value ?? "" }

    func validate() throws {
        var parsed = [UInt8](repeating: 0, count: 16)
        let isVersion4: Bool = inet_pton(AF_INET, address, &parsed) == 1
        guard isVersion4 || inet_pton(AF_INET6, address, &parsed) == 1 else {
            throw ValidationError("--host must be an IP address, such as 127.0.0.1.")
        }
        guard user != nil || password == nil else { throw ValidationError("--password requires --user.") }
        guard user == nil || !secret.isEmpty else {
            throw ValidationError(
                "--user requires a password. Set \(EnvironmentVariable.sandboxPassword) or use --password.")
        }
        guard user != nil || (isVersion4 ? address.hasPrefix("127.") : address == "::1") else {
            throw ValidationError(
                "--host \(host) lets other machines connect, so it requires --user and a password.")
        }
    }

    func whileLoggedIn(to sandbox: inout Sandbox, _ body: (inout Sandbox) throws -> Void) rethrows {
        guard let user else { return try body(&sandbox) }
        _ = sandbox.logIn(user, password: secret, database: "admin")
        try body(&sandbox)
        _ = sandbox.run(["logout": 1], database: "admin")
    }

    /// The first user can be created without a login.
    func createUser(in sandbox: inout Sandbox) throws {
        guard let user else { return }
        let reply: BSONDocument = sandbox.run(
            ["createUser": .string(user), "pwd": .string(secret), "roles": ["root"]], database: "admin")
        guard reply["ok"]?.truthy == true else {
            throw PlainError("Cannot create the user: \(reply["errmsg"]?.string ?? "unknown error")")
        }
    }
}
