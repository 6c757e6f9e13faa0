import LabFormat
package import LabLibrary
package import LabViews

/// The labs of `shardlab list`. For each folder of the search path: its courses, and then its labs that are in none.
package struct LabListing {
    private var sections: [(heading: String, labs: [LabEntry])] = []
    private let start: RunCall

    /// `dataOptions` are repeated in the suggested command.
    package init(labs: [LabEntry], in library: LabSearchPath, dataOptions: [String]) {
        let byID = Dictionary(labs.map { ($0.id, $0) }) { first, _ in first }
        var listed: Set<String> = []
        for folder in library.folders {
            let courses = library.courses(in: folder)
            for course in courses {
                let members = course.labs.compactMap { byID[$0.lab.name] }
                sections.append((Self.heading(course, from: folder.origin), members))
                listed.formUnion(members.map(\.id))
            }
            let rest = labs.filter {
                ($0.source, $0.pack) == (folder.origin.kind, folder.origin.pack) && !listed.contains($0.id)
            }
            sections.append((Self.heading(ofRest: folder.origin, hasCourses: !courses.isEmpty), rest))
        }
        sections.removeAll { $0.labs.isEmpty }
        start = RunCall(lab: sections.first?.labs.first?.id, dataOptions: dataOptions, labsPath: library.labsOption)
    }

    package func lines(on surface: Surface) -> [String] {
        let labs = sections.flatMap(\.labs)
        guard let first = labs.first else { return ["No labs found."] }
        var rows = rows(labs, on: surface)[...]
        var lines = surface.isPlain ? [] : [surface.paint(rows.removeFirst(), .dim)]
        for (heading, own) in sections {
            if sections.count > 1 { lines += ["", surface.paint(TerminalText.cleanLine(heading), .bold)] }
            lines += rows.prefix(own.count)
            rows = rows.dropFirst(own.count)
        }
        let modes = hasOneSetOfModes ? "All labs offer these modes: \(Self.modes(of: first)). " : ""
        return lines + [""] + surface.sentence(modes + "See shardlab run --help for details on the modes.")
            + [TerminalText.cleanLine("Start with: \(start.text)")]
    }

    private static func heading(_ course: Course, from origin: LabsFolder.Origin) -> String {
        let owner = origin == .own ? "your " : ""
        return "\(course.title) (\(owner)course \(course.id)\(origin.pack.map { ", pack \($0)" } ?? ""))"
    }

    private static func heading(ofRest origin: LabsFolder.Origin, hasCourses: Bool) -> String {
        switch origin {
        case .own: hasCourses ? "Your other labs" : "Your labs"
        case .pack(let name): "\(hasCourses ? "Other labs" : "Labs") of the pack \(name)"
        case .bundled: "More labs"
        }
    }

    private static func modes(of lab: LabEntry) -> String { (lab.modes ?? []).joined(separator: ", ") }

    private var hasOneSetOfModes: Bool { Set(sections.flatMap(\.labs).map(Self.modes)).count == 1 }

    /// Titles are never truncated: in a narrow window the last columns are dropped instead.
    private func rows(_ labs: [LabEntry], on surface: Surface) -> [String] {
        var columns: [(TextTable.Column, (LabEntry) -> String)] = [
            (.init("lab", isWhole: true), \.id), (.init("title", isWhole: true), { $0.title ?? "" }),
            (.init("minutes", isNumeric: true, isWhole: true), { "\($0.minutes ?? 0)" }),
            (.init("difficulty", isWhole: true), { $0.difficulty ?? "" }),
            (.init("points", isNumeric: true, isWhole: true), { "\($0.points ?? 0)" }),
        ]
        if Set(labs.map(\.source)) != [LabsFolder.Origin.bundled.kind] {
            columns.insert((.init("from", isWhole: true), { origin(of: $0.source, pack: $0.pack) }), at: 2)
        }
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

/// Where a lab or course comes from: "own", "pack NAME" or "bundled".
func origin(of source: String?, pack: String?) -> String {
    [source, pack].compactMap(\.self).joined(separator: " ")
}
