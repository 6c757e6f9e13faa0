import LabViews

/// A learner's evidence, independent of the output format: plain text, tables and pictures.
struct EvidenceReport {
    struct Fact {
        let name: String
        let value: String
        /// Whether it is compared character by character, such as a hash or a seed.
        let isExact: Bool

        init(_ name: String, _ value: String, isExact: Bool = false) {
            self.name = name
            self.value = value
            self.isExact = isExact
        }
    }

    /// A chart with a one-sentence description.
    struct Chart {
        let data: ChartData
        let note: String

        init(_ data: ChartData, note: String = "") {
            self.data = data
            self.note = note
        }
    }

    struct Listing {
        let title: String
        let table: TextTable

        init(_ title: String, _ table: TextTable) {
            self.title = title
            self.table = table
        }
    }

    /// What `shardlab verify` says of the submission that the page shows.
    struct Verification {
        /// Why it is refused; nil if it is accepted.
        let refusal: String?
    }

    var title: String
    var learner: String
    /// Nil for work that is read from the learner's own folder.
    var verification: Verification?
    /// Why the work is not graded, such as a seed of the learner's choice; nil if it is.
    var caveat: String?
    /// The lab's description, by paragraph.
    var lead: [Markup] = []
    var points = 0
    var pointsOf = 0
    /// Such as "6 points for written answers", if the lab has points that a replay cannot award.
    var omittedPoints: String?
    /// Whether the mode gives points.
    var counts = true
    /// Lab, course, mode, dates and time.
    var facts: [Fact] = []
    /// The result in sentences, and the tables that show it.
    var result: [String] = []
    var resultTables: [Listing] = []
    var steps: [Step] = []
    /// Charts that the learner made.
    var charts: [Chart] = []
    /// Metrics of the sandbox.
    var metrics: [Chart] = []
    /// Metrics whose value never changed.
    var constants: [Fact] = []
    var timeline: TimelinePicture?
    /// The events that the charts over time mark.
    var marks: [ChartData.Mark] = []
    /// The latest events, and the number of earlier ones.
    var events: [TimelinePicture.Event] = []
    var earlierEvents = 0
    var conditions: [Fact] = []
    var hashes: [Fact] = []
    /// Files beside the page, with their contents described.
    var files: [Fact] = []

    var passed: Int { steps.count { $0.hasPassed } }
}
