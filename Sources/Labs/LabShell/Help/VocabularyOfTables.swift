import CloudPlatform
import PlatformCore
package import ShellSyntax
import Signatures

extension Shell {
    /// The examples of all methods and functions.
    package static let examples: [String] = Tables.all.flatMap(\.methods).map(\.example).filter { !$0.isEmpty }

    /// The shell's names for the linter: every namespace with its methods, and every global.
    package static let vocabulary: Vocabulary = {
        var types: [String: Vocabulary.MemberTable] = [:]
        for table in Tables.all where table.name != "global" {
            var members: [String: Vocabulary.Member] = [:]
            for method in table.methods { members[method.name] = member(method, of: table.name) }
            types[table.name] = Vocabulary.MemberTable(members: members, others: table.others)
        }
        var globals: [String: Vocabulary.Member] = [:]
        for method in globalFunctions.methods { globals[method.name] = member(method, of: nil) }
        for name in Tables.namespaces {
            // If the name is also callable, it takes the constructor's arguments.
            let constructor = Tables.byName[name]?.constructor
            globals[name] = Vocabulary.Member(arity: nil, type: constructor == nil ? name : nil)
            if let constructor {
                globals[name] = Vocabulary.Member(
                    arity: constructor.arity, type: nil, signature: constructor.signature)
            }
        }
        for name in Tables.values { globals[name] = Vocabulary.Member() }
        globals["db"] = Vocabulary.Member(type: "database")
        return Vocabulary(types: types, globals: globals)
    }()

    private static func member(_ method: Method, of owner: String?) -> Vocabulary.Member {
        var member = Vocabulary.Member(
            arity: method.isProperty ? nil : method.arity, type: method.result,
            signature: (owner.map { $0 + "." } ?? "") + method.signature, parameters: method.parameters)
        if let declared = owner.flatMap({ Platform.methods[$0 + "." + method.name] }) {
            member.change = declared.change
            member.hasSubject = declared.subjectPosition != nil && !declared.parameters.isEmpty
        } else if owner == "faults", method.effect == .writes {
            member.change = .changes(.fault, "a fault")
        }
        return member
    }
}
