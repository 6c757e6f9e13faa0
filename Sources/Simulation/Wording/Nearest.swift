/// The candidate nearest to a word by edit distance, ignoring case; a transposition counts as one edit. Nil if none is
/// within the limit: 1 for words of 2 to 4 letters, 2 for up to 8, and 3 for longer ones. The first candidate wins a
/// tie.
package func nearest(_ word: String, in candidates: [String]) -> String? {
    let letters = Array(word.lowercased().utf8.prefix(64))
    let allowed = letters.count < 2 ? 0 : letters.count <= 4 ? 1 : letters.count <= 8 ? 2 : 3
    var best: (distance: Int, candidate: String)?
    for candidate in candidates {
        let other = Array(candidate.lowercased().utf8.prefix(64))
        guard abs(other.count - letters.count) <= allowed, candidate != word else { continue }
        let distance = editDistance(letters, other)
        if distance <= allowed, distance < best?.distance ?? Int.max { best = (distance, candidate) }
    }
    return best?.candidate
}

private func editDistance(_ a: [UInt8], _ b: [UInt8]) -> Int {
    guard !a.isEmpty, !b.isEmpty else { return max(a.count, b.count) }
    var beforeLast = [Int](repeating: 0, count: b.count + 1)
    var last = Array(0...b.count)
    for i in 1...a.count {
        var row = [i] + [Int](repeating: 0, count: b.count)
        for j in 1...b.count {
            row[j] = min(last[j] + 1, row[j - 1] + 1, last[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1))
            if i > 1, j > 1, a[i - 1] == b[j - 2], a[i - 2] == b[j - 1] { row[j] = min(row[j], beforeLast[j - 2] + 1) }
        }
        beforeLast = last
        last = row
    }
    return last[b.count]
}
