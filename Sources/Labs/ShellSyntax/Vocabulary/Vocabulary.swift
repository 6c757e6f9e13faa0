package import Signatures

/// The names that a program may use: namespaces with their methods, and globals. `LabShell` builds it from its tables,
/// and the linter of labs needs no shell to check against it.
package struct Vocabulary: Sendable {
    /// Types with known members, by name: namespaces, "database", "collection", "cursor".
    package var types: [String: MemberTable]
    package var globals: [String: Member]

    package init(types: [String: MemberTable] = [:], globals: [String: Member] = [:]) {
        self.types = types
        self.globals = globals
    }

    package struct MemberTable: Sendable {
        package var members: [String: Member]
        /// The type of a member that the table does not list, such as a collection of `db`; nil makes such a member an
        /// error.
        package var others: String?

        package init(members: [String: Member], others: String? = nil) {
            self.members = members
            self.others = others
        }
    }

    package struct Member: Sendable {
        /// The number of arguments that a method takes; nil for a property.
        package var arity: ClosedRange<Int>?
        /// The type of the property or of what the method returns, when it has a table.
        package var type: String?
        /// How the method is called, for messages: `sh.addShard(shard)`.
        package var signature: String
        /// The method's parameters, used to check the options in its documents.
        package var parameters: [Parameter]
        /// What a call changes; nil for a method that a step's `allow` and `fixed` cannot name.
        package var change: ChangeKind?
        /// Whether such an entry can be limited to one subject, as in `traffic.rate(visits)`.
        package var hasSubject = false

        package init(
            arity: ClosedRange<Int>? = nil, type: String? = nil, signature: String = "", parameters: [Parameter] = []
        ) {
            self.arity = arity
            self.type = type
            self.signature = signature
            self.parameters = parameters
        }
    }

    /// The names of a type's members, sorted.
    package func members(of type: String) -> [String] { (types[type]?.members.keys).map { $0.sorted() } ?? [] }

    /// Unknown methods, namespaces and variables with the nearest name, and wrong numbers of arguments, in source order.
    /// `declared` are names that the program may use without declaring them.
    package func problems(in program: Program, declared: Set<String> = []) -> [SyntaxDiagnostic] {
        var reader = VocabularyReader(vocabulary: self, declared: declared)
        reader.read(program.statements)
        return reader.problems.sorted { $0.span.start < $1.span.start }
    }

    /// The problems in a single expression.
    package func problems(in expression: Expression, declared: Set<String> = []) -> [SyntaxDiagnostic] {
        problems(
            in: Program(statements: [Statement(kind: .expression(expression), span: expression.span)], comments: []),
            declared: declared)
    }

    /// The name of an expression's type, if the vocabulary has a table for it. Such a value is an object, never null.
    package func type(of expression: Expression, declared: Set<String> = []) -> String? {
        var reader = VocabularyReader(vocabulary: self, declared: declared)
        return reader.type(of: expression)
    }
}
