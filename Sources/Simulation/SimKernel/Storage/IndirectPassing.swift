/// A field that makes the compiler pass its struct by address, as it does with any struct that contains an existential.
///
/// Without it, calling a non-mutating method on a large struct often copies the whole struct.
package struct IndirectPassing: Sendable {
    private let existential: any Sendable = Int8(0)

    package init() {}
}
