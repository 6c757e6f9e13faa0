import BSON
import LabFormat
package import LabShell
import ShardCluster
import SimKernel

/// Code that lists ids or types its result fails once the data has copies of some documents. The author has not seen
/// these, so they have no new values, and count only if all right code must agree on them.
extension QueryGrader {
    struct Copies {
        let collection: String
        let documents: [BSONDocument]

        var code: String { VariantCode(collection: collection).insert(documents) }
    }

    private static let copySetCount: UInt64 = 5
    private static let copiesPerSet: ClosedRange<Int64> = 2...8

    /// The same for every learner with this data.
    var copySets: [Copies] {
        guard !exercise.block.allowsHardcoding else { return [] }
        let sources = SourceCollection.all(for: self, outline: AnswerOutline(expected.commands))
        guard let source = sources.first(where: \.allowsCopies) else { return [] }
        return (1...Self.copySetCount).map { seed in
            var generator = Generator(seed: seed)
            let documents = (1...Int(generator.int(in: Self.copiesPerSet))).map { number in
                source.copy(of: source.pick(using: &generator), number: number)
            }
            return Copies(collection: source.name, documents: documents)
        }
    }

    /// The graders of the sets that count.
    package var fairCopies: [QueryGrader] { copySets.compactMap { try? after($0.code) }.filter(isFair(copies:)) }

    /// The data on which the code fails. Most code passes, so fairness is tested last.
    ///
    /// - Parameter prefersOneCopy: Also looks for a single copy that shows the failure.
    func copiesFailed(by code: String, prefersOneCopy: Bool) -> QueryGrader? {
        func failed(_ copies: Copies) -> QueryGrader? {
            guard let other = try? after(copies.code), !other.matches(other.run(code)) else { return nil }
            return isFair(copies: other) ? other : nil
        }
        for set in copySets {
            guard let other = failed(set) else { continue }
            guard prefersOneCopy else { return other }
            let singles = set.documents.lazy.map { Copies(collection: set.collection, documents: [$0]) }
            return singles.compactMap(failed).first ?? other
        }
        return nil
    }

    /// Copies that the answer ignores could only fail code that is broader, such as a pattern instead of a name.
    private func isFair(copies other: QueryGrader) -> Bool { !matches(other.expected) && isFair(other) }

    /// Whether the answers agree on changed data, in any storage order and however ties are broken.
    package func isFair(_ other: QueryGrader) -> Bool {
        guard other.expected.error == nil,
            exercise.answers.dropFirst().allSatisfy({ other.matches(other.run($0.code, isAuthors: true)) })
        else { return false }
        // Right code may lack the later sort keys, if the lab's own data does not need them.
        for keyCount in 1...Self.maxSortKeys {
            for direction in [1, -1] {
                let rewrite = QueryRun.breakingTies(direction: direction, afterKeys: keyCount)
                guard expected.commands.contains(where: { rewrite($0) != $0 }) else { continue }
                if passesAnswer(rewrite: rewrite), !other.passesAnswer(rewrite: rewrite) { return false }
            }
        }
        var reversed = other.state
        reversed.reorderDocuments(shuffles: 0, in: AnswerOutline(expected.commands).collections)
        return other.matches(other.replacingState(with: reversed).expected)
    }

    private static let maxSortKeys: Int = 3

    /// Whether the answer passes if its commands are changed.
    package func passesAnswer(rewrite: @escaping QueryTrace.Rewrite) -> Bool {
        matches(run(exercise.answer, isAuthors: true, rewrite: rewrite))
    }

    /// A sentence with the document by which the other data differs; nil if there are several.
    func counterexample(for code: String, on other: QueryGrader) -> String? {
        let change = DataChange(from: state.sandbox, to: other.state.sandbox)?.edits ?? [:]
        guard change.count == 1, let (target, edits) = change.first, target.subject == .document, edits.count == 1,
            let document = edits[0].new
        else { return nil }
        let run = other.run(code)
        let problem =
            run.error?.text ?? other.compare(run.change, with: other.expected.change)?.problem
            ?? other.compareValue(of: run)?.problem
        let text = ResultTable.text(.document(document)).abridged(maxBytes: 500)
        let place = edits[0].old == nil ? "also has" : "has the changed document"
        return problem.map { "If \(target.namespace.collection) \(place) \(text), your result differs. \($0)" }
    }
}
