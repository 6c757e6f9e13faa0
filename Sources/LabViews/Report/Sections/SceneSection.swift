/// The topology before and after. Parts that did not change are drawn once.
enum SceneSection {
    static func section(_ report: EvidenceReport) -> ReportSection? {
        guard let before = report.before, let after = report.after, !(before.isEmpty && after.isEmpty) else {
            return nil
        }
        let same = EvidenceReport.Scene(
            cluster: before.cluster == after.cluster ? after.cluster : nil,
            replication: before.replication == after.replication ? after.replication : nil,
            listings: after.listings.filter { before.listings.contains($0) })
        let changed = { (scene: EvidenceReport.Scene) in
            EvidenceReport.Scene(
                cluster: same.cluster == nil ? scene.cluster : nil,
                replication: same.replication == nil ? scene.replication : nil,
                listings: scene.listings.filter { !same.listings.contains($0) })
        }
        let hasChanged = !(changed(before).isEmpty && changed(after).isEmpty)
        return ReportSection(
            "topology", "Topology before and after",
            """
            \(if: hasChanged, markup(changed(before), id: "before", title: "Before"))
            \(if: hasChanged, markup(changed(after), id: "after", title: "After"))
            \(if: !same.isEmpty || same.replication != nil, markup(same, id: "same", title: "Unchanged"))
            """)
    }

    private static func markup(_ scene: EvidenceReport.Scene, id: String, title: String) -> Markup {
        var markup: Markup = "<h3>\(title)</h3>"
        if scene.isEmpty, scene.replication == nil { markup += "<p>None.</p>" }
        if let cluster = scene.cluster {
            markup += figure(
                ClusterSVG.embedded(cluster, title: "Cluster", id: "cluster-\(id)"), named: "Cluster",
                lines: ClusterText.lines(cluster, on: .plain))
        }
        if let replication = scene.replication, !replication.sets.isEmpty {
            markup += figure(
                ReplicationSVG.embedded(replication, title: "Replica sets", id: "replication-\(id)"),
                named: "Replica sets", lines: ReplicationText.lines(replication, on: .plain))
        }
        return "\(markup)\(scene.listings.map { ReportTables.table($0.table, caption: $0.title) })"
    }

    /// A drawing and the same as text: a narrow page shows the text, any other the drawing.
    static func figure(_ drawing: Markup, named name: String, lines: [String]) -> Markup {
        """
        <figure class="drawn">
          \(ReportTables.wide(drawing, named: name))
          <ul class="words">\(lines.map { "<li>\(Markup.code($0))</li>" })</ul>
        </figure>
        """
    }
}
