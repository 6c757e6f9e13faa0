import BSON
import SimKernel

extension TraceHash {
    mutating func combine(_ document: BSONDocument) {
        combine(bytes: document.bytes)
    }

    mutating func combine(_ text: String) {
        // An array is read in whole words, which pays for the copy of a long text.
        if text.utf8.count > 64 { combine(bytes: Array(text.utf8)) } else { combine(bytes: text.utf8) }
    }

    mutating func combine(_ number: Double) {
        combine(number.bitPattern)
    }
}
