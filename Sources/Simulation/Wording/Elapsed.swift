/// How long ago something happened, in words.
package enum Elapsed {
    /// Such as "14 min ago". Both times are seconds since 1970.
    package static func ago(_ time: Int64, now: Int64) -> String {
        let minutes = Int(now / 60 - time / 60)
        return switch minutes {
        case ..<3: "just now"
        case ..<120: "\(minutes) min ago"
        case ..<2_880: "\(minutes / 60) hours ago"
        default: "\(counted(minutes / 1_440, "day")) ago"
        }
    }
}
