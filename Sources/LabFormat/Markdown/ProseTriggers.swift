/// Decides from a text's bytes whether it must be parsed.
enum ProseTriggers {
    static func mayNeedLint(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
        bytes.contains { "[<&|".utf8.contains($0) }
    }
}
