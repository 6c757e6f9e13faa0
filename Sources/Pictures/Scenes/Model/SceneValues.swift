package import LabViews
import Wording

/// A large figure beside the drawing: "212" over "Failed requests".
package struct Headline: Sendable, Hashable {
    package var figure: String
    /// A noun phrase that stands by itself, whatever the figure is.
    package var label: String
    package var isFailure: Bool
    /// A goal with the same measure replaces this headline.
    package var measure: String?
    /// False if the drawing already tells as much, so that only the text has the figure.
    package var isDrawn: Bool

    package init(
        _ figure: String, _ label: String, isFailure: Bool = false, measure: String? = nil, isDrawn: Bool = true
    ) {
        self.figure = figure
        self.label = label
        self.isFailure = isFailure
        self.measure = measure
        self.isDrawn = isDrawn
    }

    /// "Failed requests: 212"
    package var text: String { "\(label): \(figure)" }

    /// What a `scene:` link calls all headlines.
    package static let linkName: String = "figures"

    /// What such a link can call this one: also `figures/` with its measure, or with a word of its label.
    var linkNames: [String] {
        let words = label.lowercased().split { !$0.isLetter && !$0.isNumber }.map(String.init)
        return [Self.linkName] + (words + [measure].compactMap(\.self)).map { "\(Self.linkName)/\($0)" }
    }
}

/// One point of the time chart.
package struct Level: Sendable, Hashable {
    package var title: String
    package var value: Double
    package var unit: String
    /// A chart without a goal has a band wherever this is true.
    package var isFailing: Bool
    /// Whether the load that it measures has ended.
    package var isOver = false
    /// The name of that band.
    package var failure: String = "failing"
    /// The limit of a goal with the same measure is drawn as a dashed line.
    package var measure: String?
    /// The bound of an alert or another setting on this value, which is drawn if there is no goal.
    package var alertBound: Double?
    package var alertName: String = "alert"
    /// Whether the value is beyond that bound, but not yet for long enough.
    package var isAlertPending = false

    package init(_ title: String, _ value: Double, unit: String = "", isFailing: Bool = false, measure: String? = nil) {
        self.title = title
        self.value = value
        self.unit = unit
        self.isFailing = isFailing
        self.measure = measure
    }

    package var bandName: String? {
        if isFailing { return failure }
        return isAlertPending ? "pending" : nil
    }

    /// A value in this level's unit, or in a larger one that fits: "60 s" for 60,000 ms.
    package func text(of value: Double) -> String {
        switch unit {
        case "ms": Figure.span(seconds: value / 1_000)
        case "s": Figure.span(seconds: value)
        case "": Figure.compact(value)
        default: "\(Figure.compact(value)) \(unit)"
        }
    }
}

/// Something that happened, as one sentence that also gives the reason.
package struct SceneEvent: Sendable, Hashable {
    package var sentence: String
    /// A few words for its marker in the chart; empty for a minor event.
    package var name: String
    package var isFailure: Bool

    package init(_ sentence: String, isFailure: Bool = false, name: String = "") {
        self.name = name
        self.sentence = sentence
        self.isFailure = isFailure
    }
}

package struct SceneTable: Sendable, Hashable {
    package let title: String
    package let table: TextTable

    package static let maxRows = 64

    /// A column is right-aligned if each of its cells starts with a digit.
    package init(_ title: String, columns: [String], rows: [[String]]) {
        let shown = rows.prefix(Self.maxRows)
        var table = TextTable(
            columns.enumerated().map { index, name in
                let isNumeric = shown.allSatisfy { $0.dropFirst(index).first?.first?.isNumber ?? true }
                return TextTable.Column(name, isNumeric: index > 0 && isNumeric, isWhole: index == 0)
            })
        for row in shown { table.append(row) }
        self.title = rows.count > shown.count ? "\(title) (first \(shown.count) of \(rows.count))" : title
        self.table = table
    }
}

/// A task's quantity with its limit.
package struct SceneGoal: Sendable, Hashable {
    /// The current value with its unit, such as "13 %"; nil if there is none yet.
    package var figure: String?
    package var label: String
    /// Such as "at least 25 %".
    package var limitText: String
    package var limit: Double
    /// The unit of `limit`, such as "ms".
    package var unit: String = ""
    package var isMet: Bool
    package var isMinimum: Bool = false
    /// Whether `limitText` is only the figure 0.
    package var hasZeroTarget: Bool = false
    /// The measure of the scene on which the limit is drawn.
    package var measure: String?
    /// The text of the goal's task, and its progress from 0 to 1.
    package var taskText = ""
    package var progress: Double?

    package init(figure: String?, label: String, limitText: String, limit: Double, isMet: Bool, measure: String?) {
        self.figure = figure
        self.label = label
        self.limitText = limitText
        self.limit = limit
        self.isMet = isMet
        self.measure = measure
    }
}
