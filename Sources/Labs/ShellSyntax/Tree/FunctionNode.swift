/// An arrow function or a `function`.
package struct FunctionNode: Sendable {
    package var name: String?
    package var parameters: [PatternElement]
    package var rest: Pattern?
    package var body: Body
    package var isArrow: Bool
    package var span: SourceSpan
    /// The whole input that its spans refer to, as UTF-8.
    package var source: [UInt8]
    /// The height of the tallest expression in it, those of its statements included.
    package var height: Int
    /// Whether a call must declare `this`, which the tree has as an identifier. Arrow functions use the enclosing one.
    package var bindsThis = false
    /// The same for `arguments`.
    package var bindsArguments = false

    package indirect enum Body: Sendable {
        case expression(Expression)
        case block([Statement])
    }
}
