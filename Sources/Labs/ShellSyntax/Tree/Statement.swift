/// A statement and its span, which leaves out a closing semicolon.
package struct Statement: Sendable {
    package let kind: Kind
    package let span: SourceSpan

    package indirect enum Kind: Sendable {
        case expression(Expression)
        case declaration(DeclarationKind, [Declarator])
        case function(String, FunctionNode)
        case block([Statement])
        case `if`(Expression, Statement, Statement?)
        case `for`(setup: Statement?, test: Expression?, update: Expression?, body: Statement)
        /// Without a declaration, the loop assigns to its variables.
        case forOf(DeclarationKind?, Pattern, Expression, body: Statement)
        case forIn(DeclarationKind?, Pattern, Expression, body: Statement)
        case `while`(Expression, Statement)
        case doWhile(Statement, Expression)
        case `switch`(Expression, [SwitchCase])
        case `return`(Expression?)
        case `break`
        case `continue`
        case `throw`(Expression)
        case `try`([Statement], catch: CatchClause?, finally: [Statement]?)
        case word(ShellWord)
        case empty
    }
}

package enum DeclarationKind: String, Sendable, Hashable {
    case `let`, const, `var`
}

package struct Declarator: Sendable {
    package var pattern: Pattern
    package var value: Expression?
}

package struct CatchClause: Sendable {
    package var parameter: Pattern?
    package var body: [Statement]
}

/// `case test:` with the statements up to the next case; without a test `default:`.
package struct SwitchCase: Sendable {
    package var test: Expression?
    package var body: [Statement]
}

/// What the shell understands in addition to JavaScript.
package enum ShellWord: Sendable, Hashable {
    case use(String)
    case show(String)
    case commandLine(HostScript)
}

/// A whole input.
package struct Program: Sendable {
    package var statements: [Statement]
    package var comments: [Comment]
}
