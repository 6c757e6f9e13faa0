/// How this program was compiled. All kinds have the same features and give the same results.
package enum BuildKind: String, Sendable, Encodable {
    case release, quick, debug

    package static var current: BuildKind {
        #if DEBUG
        .debug
        #elseif QUICK_BUILD
        .quick
        #else
        .release
        #endif
    }

    /// For commands whose speed matters.
    package var warning: String? {
        self == .quick ? "This is a quick build, which is several times slower. Run make build for the full one." : nil
    }
}
