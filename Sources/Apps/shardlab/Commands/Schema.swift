import ArgumentParser
import Authoring
import SystemIO
import Wording

struct Schema: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Print JSON Schema for front matter and YAML blocks.",
        discussion: "Kinds: \(listed(LabSchema.names)). The first three are front matter, and the others are blocks.")

    @Argument(
        help: "The kind of YAML. Defaults to one schema that has all kinds under \"definitions\".",
        completion: .list(LabSchema.names))
    var kind: String?

    func run() throws {
        guard let kind else { return try Console.printJSON(LabSchema.all) }
        guard let schema = LabSchema.schema(of: kind) else {
            let near = nearest(kind, in: LabSchema.names).map { "Did you mean \($0)? " } ?? ""
            throw PlainError(
                "Unknown kind \"\(kind)\". \(near)Available kinds: \(LabSchema.names.joined(separator: ", ")).")
        }
        try Console.printJSON(schema)
    }
}
