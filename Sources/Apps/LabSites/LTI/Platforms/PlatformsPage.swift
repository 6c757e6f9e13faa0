import Classroom
import Foundation
import LTI
import LabServer
import LabViews
import SystemIO

/// The administrator's list of learning platforms, and what is needed to register one.
struct PlatformsPage {
    private typealias Action = PlatformsForm.Action

    let request: StaffRequest

    static let path = "/platforms"

    private var urls: ToolURLs { request.context.toolURLs }

    func html(notice: Notice?) throws -> String {
        let counts: [Int64: Int] = try request.classes.platformClassCounts()
        let cards: [Markup] = try request.classes.platforms().map { card($0, classCount: counts[$0.id] ?? 0) }
        let empty: Markup = """
            <p class="card empty">No platform is registered. With one, learners open labs from Canvas, Moodle or another
              LTI 1.3 platform, and their grades are sent back.</p>
            """
        let content: Markup = """
            <div class="page-head"><a class="crumb" href="\(url: ClassAddress.list)">Classes</a><h1>Learning platforms</h1></div>
            <div class="columns platforms">
              <div class="stack">\(if: cards.isEmpty, empty)\(cards)\(newPlatform)</div>
              <div class="stack">\(addresses)</div>
            </div>
            """
        return ClassListPage.frame("Learning platforms", notice: notice, content)
    }

    private func card(_ stored: RegisteredPlatform, classCount: Int) -> Markup {
        let platform: LearningPlatform = stored.platform
        let isRefused: Bool = request.fields["do"] == Action.save.rawValue && request.id("platform") == stored.id
        let inputs: [Markup] = PlatformField.changeable.map {
            $0.input(isRefused ? request.fields[$0.rawValue] ?? "" : $0.value(in: platform))
        }
        let acceptsAll: Bool = platform.deployments.contains(LearningPlatform.allDeployments)
        let deployments: String = acceptsAll ? "all" : platform.deployments.joined(separator: ", ")
        let warning: Markup = "<p class=\"notice\">Launches are refused until you add a deployment ID.</p>"
        return .box(
            platform.name, id: "platform-\(stored.id)",
            """
            \(if: platform.deployments.isEmpty, warning)
            <dl class="platform-facts">
              <dt>Issuer</dt><dd>\(platform.issuer)</dd>
              <dt>Client ID</dt><dd>\(platform.clientID)</dd>
              <dt>Deployments</dt><dd>\(platform.deployments.isEmpty ? "none" : deployments)</dd>
              <dt>Classes</dt><dd>\(classCount)</dd>
            </dl>
            <details\(if: isRefused || platform.deployments.isEmpty, " open")><summary>Settings</summary>
              <form method="post" action="\(url: Self.path)">
                \(Markup.hidden("platform", String(stored.id)))
                <div class="pairs">\(inputs)</div>
                <p class="buttons">\(Markup.submit(Action.save, "Save", style: "main"))
                  \(Markup.submit(Action.remove, "Remove platform", style: "danger"))</p>
              </form>
            </details>
            """)
    }

    private var newPlatform: Markup {
        let isRefused: Bool = request.fields["do"] == Action.add.rawValue
        let inputs: [Markup] = PlatformField.newPlatformFields.map {
            $0.input(isRefused ? request.fields[$0.rawValue] ?? "" : "")
        }
        return .box(
            "Add a platform", id: "add",
            """
            <p class="dim">Canvas, Moodle and Brightspace can fill in all settings from a registration link.</p>
            <form method="post" action="\(url: Self.path)">
              \(Markup.submit(Action.invite, "Create a registration link", style: "main"))
            </form>
            <details\(if: isRefused, " open")><summary>Enter the settings manually</summary>
              <form method="post" action="\(url: Self.path)">
                <div class="pairs">\(inputs)</div>
                \(Markup.submit(Action.add, "Add platform"))
              </form>
            </details>
            """)
    }

    private var addresses: Markup {
        let json = String(decoding: ToolConfiguration(urls).canvas.data, as: UTF8.self)
        let fields: [Markup] = (urls.labelled + [("JSON for a Canvas developer key", json)]).map {
            "<div class=\"field\"><span>\($0.label)</span>\(Markup.copyable($0.url, label: $0.label))</div>"
        }
        let insecure: Markup = """
            <p class="notice">Platforms require HTTPS. Pass an HTTPS address to <code>--public-url</code>.</p>
            """
        return .box(
            "ShardLab's addresses",
            """
            <p class="dim">Enter these in the platform for a manual registration.</p>
            \(if: !request.context.siteURL.isSecure, insecure)\(fields)
            """)
    }
}
