package import LabEngine

/// One learner's work on one lab in one mode, as stored.
package struct SavedAttempt: Sendable, Hashable {
    package var id: Int64
    package var header: JournalHeader
    /// When it began, in seconds since 1970.
    package var began: Int64
    /// The owner's `Person.learner`. After a merge it differs from the name in the header.
    package var owner: String

    package init(id: Int64, header: JournalHeader, began: Int64, owner: String? = nil) {
        self.id = id
        self.header = header
        self.began = began
        self.owner = owner ?? header.learner
    }
}

/// An attempt and its progress.
package struct AttemptSummary: Sendable, Hashable {
    package var attempt: SavedAttempt
    package var status: AttemptStatus
    /// Whether opening the lab in this attempt's course and mode continues it.
    package var isCurrent = false
    /// Whether it was begun or resumed after the other attempts of its series.
    let isSelected: Bool

    package init(attempt: SavedAttempt, status: AttemptStatus, isSelected: Bool = false) {
        (self.attempt, self.status, self.isSelected) = (attempt, status, isSelected)
    }

    package var inputs: Int { status.inputs }
}
