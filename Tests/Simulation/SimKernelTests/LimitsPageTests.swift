import Foundation
import TestSupport
import Testing

/// Compares the numbers of Docs/reference/Limits.md with the constants that the comments after them name.
@Suite struct LimitsPageTests {
    private let page: String

    /// Matches `1,000<!--Type.name-->` or `4 KiB<!--Type.name-->`.
    private var limit: Regex<(Substring, digits: Substring, unit: Substring?, constant: Substring)> {
        /(?<digits>\d[\d,]*)(?: (?<unit>[KMGT]iB))?<!--(?<constant>[\w.]+)-->/
    }

    init() throws {
        page = try String(contentsOf: Checkout.root.appending(path: "Docs/reference/Limits.md"), encoding: .utf8)
    }

    @Test func everyNumberEqualsItsConstant() throws {
        let sources = try Self.sources()
        let shifts: [Substring: Int] = ["KiB": 10, "MiB": 20, "GiB": 30, "TiB": 40]
        let limits = page.matches(of: limit)
        #expect(limits.count >= 200)
        for limit in limits {
            let value = try #require(Int(limit.digits.filter(\.isNumber))) << shifts[limit.unit ?? "", default: 0]
            let found = Self.values(of: limit.constant, in: sources)
            #expect(found.contains(value), "\(limit.constant) is \(value) on the page, and \(found) in the sources")
        }
    }

    @Test func everyNumberInAColumnOfLimitsNamesItsConstant() {
        for row in page.split(separator: "\n") where row.hasPrefix("| ") {
            let words = row.split(separator: "|")[1].replacing(limit, with: "").split(separator: " ")
            // A word such as 0.2.0 is a version.
            let numbers = words.filter { $0.wholeMatch(of: /\d[\d,]*;?/) != nil }
            #expect(numbers == [], "\(row)")
        }
    }

    /// A Swift file, with the lines that can declare a limit.
    private struct Source {
        let words: Set<Substring>
        let declarations: [String]
    }

    private static func sources() throws -> [Source] {
        let root = Checkout.root.appending(path: "Sources")
        return try FileManager.default.subpathsOfDirectory(atPath: root.path).filter { $0.hasSuffix(".swift") }.map {
            let lines = try Data(contentsOf: root.appending(path: $0)).split(separator: UInt8(ascii: "\n"))
                .map { String(decoding: $0, as: UTF8.self) }
            // Types are declared and extended on lines that open a brace.
            let words = lines.filter { $0.hasSuffix("{") }.flatMap { $0.split { $0 == " " || $0 == ":" } }
            return Source(words: Set(words), declarations: lines.filter { $0.utf8.contains(UInt8(ascii: "=")) })
        }
    }

    /// Evaluates `Type.name`, or an argument: `Type.name.label` in the constant's value, `Type.init.label` by default.
    private static func values(of constant: Substring, in sources: [Source]) -> [Int] {
        let parts = constant.split(separator: ".")
        let name = parts[1]
        let starts = name == "init" ? [" init("] : ["static let \(name):", "static let \(name) =", "var \(name) ="]
        let lines = sources.filter { $0.words.contains(parts[0]) }.flatMap(\.declarations)
        return lines.filter { line in starts.contains { line.contains($0) } }.compactMap { line in
            guard parts.count == 3 else { return evaluated(line[...]) }
            return line.firstRange(of: "\(parts[2]):").flatMap {
                evaluated(line[$0.upperBound...].prefix { $0 != "," && $0 != ")" })
            }
        }
    }

    /// Computes `1 << 20`, `16 * 1024 * 1024`, `.hours(24 * 7)` (in days) or a plain number, after any equals sign.
    private static func evaluated(_ code: Substring) -> Int? {
        let text = (code.split(separator: "=").last ?? "").replacing(".hours", with: "").filter { !"()_ ".contains($0) }
        let shifted = text.components(separatedBy: "<<").map { factors in
            factors.components(separatedBy: "*").map { Int($0) }.reduce(Int?(1)) { product, factor in
                product.flatMap { product in factor.map { product * $0 } }
            }
        }
        guard let first = shifted[0] else { return nil }
        let value = shifted.count == 2 ? shifted[1].map { first << $0 } : first
        return code.contains(".hours(") ? value.map { $0 / 24 } : value
    }
}
