/// A metric that a `chart` or `table` block can show.
package struct KnownMetric: Sendable, Hashable {
    let name: String
    /// The key that tells its series apart, such as `shard`.
    let label: String?

    package init(name: String, label: String?) {
        self.name = name
        self.label = label
    }
}

/// Checks that a picture names an existing metric, has no keys without effect, and can be shown in its place.
enum PictureSettings: LabRule {
    static func check(_ linted: LintedLab) {
        for case .view(let block) in linted.lab.intro + linted.lab.steps.flatMap(\.nodes) {
            for setting in block.settings {
                if setting.key == "series", let metrics = linted.metrics {
                    check(series: setting, among: metrics, linted)
                }
                if let (message, remedy) = ignored(setting, in: block) {
                    linted.findings.report(.pictureKey, at: setting.offset, message, remedy)
                }
            }
        }
        checkPlaces(linted)
    }

    private static func checkPlaces(_ linted: LintedLab) {
        for case .view(let block) in linted.lab.intro where block.replacesScene || block.tab != nil {
            let key: String = block.replacesScene ? "place: scene" : "tab"
            linted.findings.report(
                .blockPlace, atLine: block.line, "`\(key)` is not allowed before the first step",
                "Move the block into the step whose scene it replaces")
        }
        for step in linted.lab.steps {
            let blocks = step.views.filter { $0.replacesScene && $0.tab == nil }
            let shown: [ViewBlock] = linted.lab.dashboard(of: step)?.blocks ?? []
            for setting in step.views.filter({ !shown.contains($0) }).flatMap(\.settings) where setting.key == "max" {
                linted.findings.report(
                    .pictureKey, at: setting.offset, "`max` only applies on a dashboard", "Remove it")
            }
            for block in blocks.dropFirst() {
                linted.findings.report(
                    .blockPlace, atLine: block.line,
                    "The block on line \(blocks[0].line) already takes the place of this step's scene",
                    "Remove `place: scene` from one of them")
            }
        }
    }

    private static func check(series: ViewBlock.Setting, among metrics: [KnownMetric], _ linted: LintedLab) {
        let name = String(series.value.prefix { $0 != "{" })
        // A variable gives the name, which only `test` can check.
        guard !name.hasSuffix("$") else { return }
        func report(_ message: String, _ remedy: String) {
            linted.findings.report(.unknownMetric, at: series.offset, message, remedy)
        }
        guard let metric = metrics.first(where: { $0.name == name }) else {
            let remedy = didYouMean(name, in: metrics.map(\.name))
            return report("Unknown metric `\(name)`", remedy ?? "Run `metrics.names()` in `shardlab shell` for a list")
        }
        let selector = series.value.dropFirst(name.count)
        guard !selector.isEmpty else { return }
        guard let label = metric.label else {
            return report("The metric `\(name)` has no label", "Remove the part in braces")
        }
        if !selector.hasPrefix("{\(label)=\"") || !selector.hasSuffix("\"}") {
            report("`\(selector)` does not select a series of `\(name)`", "Write `\(name){\(label)=\"...\"}`")
        }
    }

    private static func ignored(_ setting: ViewBlock.Setting, in block: ViewBlock) -> (String, String)? {
        let hasSeries = block["series"] != nil
        switch setting.key {
        case "x" where !["ts", "time"].contains(setting.value),
            "y" where !["value", "duration"].contains(setting.value):
            return (
                "`\(setting.key): \(setting.value)` has no effect: a chart shows a metric's value over time",
                "Remove `\(setting.key)`"
            )
        case "place" where block.tab != nil: return ("`place` has no effect when `tab` is set", "Remove one of them")
        case "type" where block.tab != nil && setting.value != "line":
            return ("A dashboard draws every chart with lines", "Remove `type`")
        case "rows" where hasSeries: return ("`rows` has no effect when `series` is set", "Remove one of them")
        case "columns" where hasSeries: return ("`columns` only applies to `rows`", "Remove it")
        case "last" where block.kind == .table && !hasSeries: return ("`last` only applies to `series`", "Remove it")
        default: return nil
        }
    }
}
