import BSON
import CloudPlatform
import LabViews
import Wording

/// The commands that the parts of the pools scene offer.
enum PoolMenus {
    static func client(_ client: PoolsSnapshot.Client) -> [SceneCommand] {
        let name = client.name
        var options = client.options
        options["maxPoolSize"] = .int32(Int32(clamping: client.maxPoolSize))
        return [
            SceneCommand(
                "Create it again with another size",
                "pools.close(\(name)); pools.create(\(name), \(code(.document(options))))", needsValue: true),
            SceneCommand(
                "Start a load", "pools.run({ pool: \(name), clients: 20, thinkTime: \"200ms\", duration: \"10s\" })"),
            SceneCommand("Show its latest events", "pools.log(\(name), { last: \"1s\" })"),
            SceneCommand("Close it", "pools.close(\(name))"),
        ]
    }

    static func server(_ server: PoolsSnapshot.Server) -> [SceneCommand] {
        server.role == .down ? [] : [SceneCommand("Kill it for 20 seconds", "faults.kill(\(server.host), \"20s\")")]
    }

    /// A value as shell code. Handles only the types that a pool's options can have.
    private static func code(_ value: BSONValue) -> ShellCode {
        switch value {
        case .string(let text): "\(text)"
        case .bool(let flag): flag ? "true" : "false"
        case .array(let values): "[\(joined(values.map(code)))]"
        case .document(let fields): "{ \(joined(fields.map { "\(key($0.key)): \(code($0.value))" })) }"
        default: ShellCode(stringLiteral: value.double.map { Figure.decimal($0) } ?? "null")
        }
    }

    private static func key(_ name: String) -> ShellCode {
        !name.isEmpty && name.allSatisfy { $0.isASCII && $0.isLetter } ? ShellCode(stringLiteral: name) : "\(name)"
    }

    private static func joined(_ parts: [ShellCode]) -> ShellCode {
        ShellCode(stringLiteral: parts.map(\.text).joined(separator: ", "))
    }
}
