import Classroom
import Grading
import LabServer
import LabViews
import Wording

/// Every grade in the platform that differs from the grade here.
struct ConflictList {
    let platform: ClassImport
    let address: ClassAddress

    /// Identifies the grades that a button refers to.
    static func digest(of conflicts: [ClassImport.Conflict]) -> String {
        ClassStore.previewDigest(of: conflicts.map { "\($0.grade.id)\n\($0.grade.old)\n" }.joined())
    }

    var markup: Markup {
        let conflicts = platform.conflicts
        let (kept, changed) = (conflicts.count { !$0.grade.isOverwritten }, conflicts.count { $0.grade.isOverwritten })
        let overruled: Int = conflicts.count { $0.grade.isOverwritten && $0.grade.kind != .ours }
        let tag: Markup = """
            \(if: conflicts.isEmpty, "<span class=\"tag good\">None will change</span>")
            \(if: changed > 0, "<span class=\"tag \(overruled > 0 ? "bad" : "on")\">\(changed) will change</span>")
            \(if: kept > 0, "<span class=\"tag warn\">\(counted(kept, "differs and is", plural: "differ and are")) kept</span>")
            """
        let open = conflicts.filter { $0.permission != nil }
        let all: Markup = """
            <form class="buttons" method="post" action="\(url: address.path("grades"))">
              \(Markup.hidden("shown", Self.digest(of: conflicts)))
              \(if: open.contains { $0.grade.isOverwritten }, "<button class=\"small\" name=\"do\" value=\"keep\">Keep all</button>")
              \(if: open.contains { !$0.grade.isOverwritten }, "<button class=\"small\" name=\"do\" value=\"replace\">Replace all</button>")
            </form>
            """
        return """
            <section class="card listing" id="existing">
              <header><h2 id="existing-title">Existing grades</h2>\(tag)\(if: open.count > 1, all)</header>
              \(if: !conflicts.isEmpty, table)
            </section>
            """
    }

    private var table: Markup {
        let titles = Dictionary(
            uniqueKeysWithValues: platform.plan.columns.map { ($0.lab.id, $0.lab.title ?? $0.lab.id) })
        return """
            <div class="sheet" tabindex="0" role="region" aria-labelledby="existing-title"><table>
              <thead><tr><th scope="col">Learner</th><th scope="col">Lab</th>
                <th scope="col" class="number">In \(platform.plan.roster.platformName)</th>
                <th scope="col" class="number">Here</th><th scope="col">In the file</th><td></td></tr></thead>
              <tbody>\(platform.conflicts.map { row($0, lab: titles[$0.grade.lab] ?? "") })</tbody>
            </table></div>
            """
    }

    private func row(_ conflict: ClassImport.Conflict, lab: String) -> Markup {
        let grade = conflict.grade
        let name = grade.entry.displayName
        let (action, label) =
            grade.isOverwritten ? ("keep", "Keep \(grade.old)") : ("replace", "Use \(grade.new ?? "")")
        let button: Markup = """
            <form method="post" action="\(url: address.path("grades"))">
              \(Markup.hidden("grade", grade.id))\(Markup.hidden("shown", Self.digest(of: [conflict])))
              <button class="small" name="do" value="\(action)" aria-label="\(label) for \(name) in \(lab)">\(label)</button></form>
            """
        return """
            <tr><th scope="row">\(name)</th><td class="wrap">\(lab)</td><td class="number">\(grade.old)</td>
              <td class="number">\(grade.new ?? "")</td>
              <td><span class="tag\(if: grade.isOverwritten && grade.kind != .ours, " bad")">\(Self.outcome(of: grade))</span></td>
              <td class="number">\(if: conflict.permission != nil, button)</td></tr>
            """
    }

    private static func outcome(of grade: GradeConflict) -> String {
        switch grade.kind {
        case .excused: "Stays excused"
        case .formula: "Formula removed"
        case .higher: grade.isOverwritten ? "Lowered" : "Kept"
        case .lower: grade.isOverwritten ? "Raised" : "Kept"
        case .ours: grade.new == "" ? "Cleared" : "Updated"
        case .notANumber: grade.isOverwritten ? "Replaced" : "Kept"
        }
    }
}
