import LabEngine

/// The state that a page shows, sent back with its forms as the field `n`. For a first attempt without a copy of the
/// sandbox, `n` is the number of inputs.
package struct PageVersion: Sendable, Hashable {
    /// The 1-based attempt number.
    var attempt: Int
    var inputs: Int
    /// The number of inputs in the session on the sandbox copy; nil if there is no copy.
    var copyInputs: Int?

    /// Bits for a number of inputs. The size limit of a journal allows far fewer.
    private static let width = 22
    private static let mask = 1 << width - 1

    /// Whether the page shows the copy.
    var isOnCopy: Bool { copyInputs != nil }

    /// Whether both show the same attempt after the same inputs, whatever was done on a copy.
    func showsSameAttempt(as other: PageVersion) -> Bool { (attempt, inputs) == (other.attempt, other.inputs) }

    /// The number of inputs in this page's shell; nil if the other page shows another attempt or sandbox.
    package func inputs(continuedBy other: PageVersion) -> Int? {
        attempt == other.attempt && isOnCopy == other.isOnCopy ? copyInputs ?? inputs : nil
    }

    /// How many inputs the other page shows beyond this one's; nil if it shows another attempt or sandbox.
    package func distance(to other: PageVersion) -> Int? {
        inputs(continuedBy: other).map { (other.copyInputs ?? other.inputs) - $0 }
    }

    package var number: Int {
        (attempt - 1) << (2 * Self.width) | (copyInputs.map { $0 + 1 } ?? 0) << Self.width | inputs
    }

    package init(number: Int) {
        let number = max(number, 0)
        attempt = number >> (2 * Self.width) + 1
        inputs = number & Self.mask
        let copy = number >> Self.width & Self.mask
        copyInputs = copy == 0 ? nil : copy - 1
    }

    init(_ live: LiveAttempt) {
        attempt = live.session.identity.attempt
        inputs = live.session.journal.lines.count
        copyInputs = live.trial?.session.journal.lines.count
    }
}
