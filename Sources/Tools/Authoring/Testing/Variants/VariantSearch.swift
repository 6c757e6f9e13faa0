import BSON
import LabEngine
import LabFormat
import LabShell
import SimKernel
import Wording

/// Looks for single documents on which wrong code fails that passes so far.
struct VariantSearch {
    struct Proposal {
        /// Completes "Your query works on this data, but not …". Exams show it, so it has no values.
        let title: String
        let code: String
    }

    private struct Source {
        let collection: SourceCollection
        let fields: [DocumentField]
        /// The fields that the answer reads and that may change, with their constants.
        let changeable: [(field: DocumentField, constants: [BSONValue])]
    }

    private typealias WrongCode = (code: String, rewrite: QueryTrace.Rewrite?)

    private static let maxTries: Int = 600
    /// The share of tries that change a stored document instead of a copy.
    private static let inPlaceShare: Double = 0.3

    private let grader: QueryGrader
    private let outline: AnswerOutline
    private let sources: [Source]
    private var passing: [WrongCode] = []
    /// The fields of the filter whose change has not yet moved a document into the result or out of it. Until then, a
    /// condition on another field may pass.
    private var untestedFields: Set<String> = []
    private var generator: Generator = Generator(seed: 1)
    private(set) var proposals: [Proposal] = []

    init(_ grader: QueryGrader) {
        let outline = AnswerOutline(grader.expected.commands)
        self.grader = grader
        self.outline = outline
        sources = SourceCollection.all(for: grader, outline: outline).map { Self.source($0, outline: outline) }
        guard !sources.isEmpty else { return }
        let known = [grader] + grader.writtenVariants + grader.fairCopies
        passing = wrongCode.filter { wrong in known.allSatisfy { Self.passes(wrong, on: $0) } }
        let collection = sources[0].collection
        let conditions = AnswerOutline([["find": .string(collection.name), "filter": collection.filter]])
        untestedFields = Set(sources[0].changeable.map(\.field.name).filter { conditions.constants(of: $0) != nil })
        for variant in known.dropFirst() { untestedFields.subtract(fieldsTested(by: variant)) }
        for attempt in 0..<Self.maxTries where !passing.isEmpty || !untestedFields.isEmpty {
            // One changed field is easier to understand than two.
            if let proposal = change(fieldCount: attempt < Self.maxTries / 2 ? 1 : 2) { consider(proposal) }
        }
        if !passing.isEmpty { consider(newID()) }
    }

    private var wrongCode: [WrongCode] {
        let exercise = grader.exercise
        let commands = grader.expected.commands
        let misses = commands.flatMap(NearMiss.all).filter { !exercise.block.equivalents.contains($0.name) }
        var rewrites = misses.map(\.rewrite) + commands.flatMap(NearMiss.rarerRewrites)
        if !exercise.block.allowsHardcoding, let list = commands.last.flatMap({ IDList($0, in: grader.state) }) {
            rewrites.append(list.rewrite)
        }
        return rewrites.map { (exercise.answer, $0) } + exercise.wrongs.map { ($0.code, nil) }
    }

    private static func passes(_ wrong: WrongCode, on grader: QueryGrader) -> Bool {
        let run = grader.run(wrong.code, isAuthors: true, rewrite: wrong.rewrite)
        return grader.matches(run) && run.excess == nil
    }

    private mutating func consider(_ proposal: Proposal) {
        guard let other = try? grader.after(proposal.code), other.expected.excess == nil else { return }
        let remaining = passing.filter { Self.passes($0, on: other) }
        let tested = fieldsTested(by: other)
        guard remaining.count < passing.count || !tested.isEmpty, grader.isFair(other),
            AnswerTest(grader: other).orderDependence == nil
        else { return }
        passing = remaining
        untestedFields.subtract(tested)
        proposals.append(proposal)
    }

    private func fieldsTested(by variant: QueryGrader) -> Set<String> {
        let collection = sources[0].collection
        guard !untestedFields.isEmpty, !grader.matches(variant.expected),
            collection.selected(in: variant.state).count != collection.selected(in: grader.state).count,
            let edits = DataChange(from: grader.state.sandbox, to: variant.state.sandbox)?.edits.values.first,
            edits.count == 1, let old = edits[0].old, let new = edits[0].new
        else { return [] }
        let changed = Set(sources[0].fields.filter { $0.values(in: old) != $0.values(in: new) }.map(\.name))
        return changed.count == 1 ? changed.intersection(untestedFields) : []
    }

    private mutating func change(fieldCount: Int) -> Proposal? {
        let source = generator.pick(from: sources)
        guard !source.changeable.isEmpty else { return nil }
        let original = source.collection.pick(using: &generator)
        var document = original
        var names: Set<String> = []
        for _ in 0..<fieldCount {
            let (field, constants) = generator.pick(from: source.changeable)
            let changed = field.changed(in: document, constants: constants, using: &generator)
            if changed != document { names.insert(field.name) }
            document = changed
        }
        // Right updates differ on a document that already has the value which they write.
        let newValues = Set(BSONValue.document(document).scalars).subtracting(BSONValue.document(original).scalars)
        guard document != original, newValues.isDisjoint(with: outline.written),
            source.fields.allSatisfy({ $0.isTypical(in: document) })
        else { return nil }
        let code = VariantCode(collection: source.collection.name, identifiers: source.collection.identifiers)
        let fields = listed(names.sorted())
        guard source.collection.allowsCopies, generator.unit() >= Self.inPlaceShare else {
            return Proposal(
                title: "after a change of \(fields) in one document", code: code.update(original, to: document))
        }
        return Proposal(
            title: "with a new document that differs in \(fields)",
            code: code.insert([source.collection.copy(of: document, number: 1)]))
    }

    /// A filter on a unique field selects no copy, so only this makes a list of ids fail.
    private mutating func newID() -> Proposal {
        let collection = sources[0].collection
        let document = collection.relevant.first ?? collection.documents[0]
        let code = VariantCode(collection: collection.name, identifiers: collection.identifiers)
        return Proposal(
            title: "after a document gets another id",
            code: code.delete(document) + "\n" + code.insert([collection.withNewID(document, number: 1)]))
    }

    private static func source(_ collection: SourceCollection, outline: AnswerOutline) -> Source {
        let fields = DocumentField.all(in: collection.documents)
        let joinKeys = outline.joinKeys[collection.name] ?? []
        let fixed = ["_id"] + collection.identifiers + collection.uniqueText.map { $0.joined(separator: ".") }
        let changeable = fields.compactMap { field -> (DocumentField, [BSONValue])? in
            let isKey = fixed.contains(field.name) || joinKeys.contains(field.name) && field.isUnique
            return isKey || field.isConstant ? nil : outline.constants(of: field.name).map { (field, $0) }
        }
        return Source(collection: collection, fields: fields, changeable: changeable)
    }
}
