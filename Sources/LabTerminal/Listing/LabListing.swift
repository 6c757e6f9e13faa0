package import LabFormat
package import LabLibrary
package import LabViews

/// The labs of `shardlab list`: by course, in the order of each, and then those of no course.
package struct LabListing {
    private let sections: [(course: Course?, labs: [LabEntry])]

    package init(labs: [LabEntry], courses: [Course]) {
        var sections: [(Course?, [LabEntry])] = courses.map { course in
            (course, course.labs.compactMap { entry in labs.first { $0.id == entry.lab.name } })
        }
        let named = Set(sections.flatMap { $0.1.map(\.id) })
        sections.append((nil, labs.filter { !named.contains($0.id) }))
        self.sections = sections.filter { !$0.1.isEmpty }
    }

    package func lines(on surface: Surface) -> [String] {
        let labs = sections.flatMap(\.labs)
        guard let first = labs.first else { return ["No labs found."] }
        var rows = rows(labs, on: surface)[...]
        var lines = surface.isPlain ? [] : [surface.paint(rows.removeFirst(), .dim)]
        for (course, own) in sections {
            if sections.count > 1 { lines += ["", surface.paint(Self.heading(course), .bold)] }
            lines += rows.prefix(own.count)
            rows = rows.dropFirst(own.count)
        }
        let modes = hasOneSetOfModes ? "All labs offer these modes: \(Self.modes(of: first)). " : ""
        return lines + [""] + surface.sentence(modes + "See shardlab run --help for details on the modes.")
            + ["Start with: shardlab run \(first.id)"]
    }

    private static func heading(_ course: Course?) -> String {
        course.map { TerminalText.cleanLine("\($0.title) (course \($0.id))") } ?? "More labs"
    }

    private static func modes(of lab: LabEntry) -> String { (lab.modes ?? []).joined(separator: ", ") }

    private var hasOneSetOfModes: Bool { Set(sections.flatMap(\.labs).map(Self.modes)).count == 1 }

    /// Titles are whole: in a narrow window the last columns are left out instead.
    private func rows(_ labs: [LabEntry], on surface: Surface) -> [String] {
        var columns: [(TextTable.Column, (LabEntry) -> String)] = [
            (.init("lab", isWhole: true), \.id), (.init("title", isWhole: true), { $0.title ?? "" }),
            (.init("minutes", isNumeric: true, isWhole: true), { "\($0.minutes ?? 0)" }),
            (.init("difficulty", isWhole: true), { $0.difficulty ?? "" }),
            (.init("points", isNumeric: true, isWhole: true), { "\($0.points ?? 0)" }),
        ]
        if !hasOneSetOfModes { columns.append((.init("modes", isWhole: true), Self.modes)) }
        while true {
            var table = TextTable(columns.map(\.0))
            for lab in labs { table.append(columns.map { $0.1(lab) }) }
            let rows = table.lines(on: surface)
            let fits = surface.isPlain || rows.allSatisfy { TextWidth.of($0) <= surface.width }
            if fits || columns.count == 2 { return rows }
            columns.removeLast()
        }
    }
}
