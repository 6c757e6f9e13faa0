import Authoring
import Foundation
import LabFormat
import LabLibrary
import TestSupport
import Testing

@Suite struct PackDraftTests {
    private static let image = #"<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>"#
    private let workspace: Workspace

    /// The course has `shop/second`, which requires `shop/first`, and a bundled lab.
    init() throws {
        workspace = try Workspace()
        let second = try workspace.save(
            "shop/second.md", replacing: "```step", with: "```step\nenhancement: notes.more")
        let text = try String(contentsOfFile: second, encoding: .utf8)
            .replacing(
                "scene: shards",
                with: "scene: shards\nprerequisites: [shop/first]\ndata: [{ file: data/a.csv, into: shop.a }]"
            )
            .replacing("```hint", with: "```shell setup file=seed.js\n```\n\n```hint")
            .replacing("Introduce the lab here.", with: "![A box](images/a%20b.svg) See [the third](third.md).")
        try write(text, to: "shop/second.md")
        try workspace.save("shop/third.md", replacing: "```step", with: "```step\nenhancement: scale-out.concepts")
        try write("---\ntitle: Notes\n---\n\n## notes.more\n\n![A box](box.svg)\n", to: "notes/enhancements.md")
        try write("---\ntitle: Unused\n---\n\n## shop.unused\n\nText.\n", to: "shop/enhancements.md")
        try write("---\ntitle: Ops\nmodes: [lab]\nlabs: [scale-out/overview, shop/second]\n---\n", to: "courses/ops.md")
        for file in ["shop/images/a b.svg", "shop/images/unused.svg", "notes/box.svg", "shop/.hidden"] {
            try write(Self.image, to: file)
        }
        try write("a,b\n1,2\n", to: "shop/data/a.csv")
        try write("db.b.insertOne({})\n", to: "shop/seed.js")
        try write("Unfinished.", to: "shop/draft.md")
    }

    private func write(_ text: String, to name: String) throws {
        try URL(filePath: workspace.labs).write(text, to: name)
    }

    @Test func aCourseIsPackedWithExactlyWhatItUses() throws {
        let draft = try PackDraft("ops", in: workspace.library)
        let pack = try #require(draft.pack, "\(draft.diagnostics)")
        #expect(
            pack.files.keys.sorted() == [
                "courses/ops.md", "notes/box.svg", "notes/enhancements.md", "shop/data/a.csv", "shop/first.md",
                "shop/images/a b.svg",
                "shop/second.md", "shop/seed.js", "shop/third.md",
            ])
        #expect((pack.name, draft.bundledLabs) == ("ops", ["scale-out/overview"]))
    }

    @Test func aFolderWithALintErrorIsRefused() throws {
        let draft = try PackDraft(workspace.root, in: .bundled)
        #expect(draft.pack == nil)
        #expect(Set(draft.diagnostics.map(\.path)) == [workspace.labs + "/shop/draft.md"])
    }

    @Test func aLabOfAnInstalledPackIsReferredTo() throws {
        let store = InstalledPacks(dataFolder: URL(filePath: workspace.root))
        try store.install(#require(PackDraft("shop/first", name: "basics", in: workspace.library).pack))
        try FileManager.default.removeItem(atPath: workspace.lab)
        let library = LabSearchPath(own: workspace.library.own, packStores: [store])
        let pack = try #require(try PackDraft("ops", in: library).pack)
        #expect(pack.requires == ["basics"] && pack.files["shop/first.md"] == nil)
        // It would replace the pack that it needs.
        #expect(try PackDraft("ops", name: "basics", in: library).pack == nil)
    }

    @Test func aNewCourseListsTheLabsThatAreInNoOther() throws {
        let path = try LabTemplate.create("courses/rest", in: workspace.labs)
        #expect(try workspace.library.course(named: "rest")?.labs.map(\.lab.name) == ["shop/first", "shop/third"])
        #expect(try LintPaths.diagnostics([path], in: workspace.library) == [])
    }

    @Test func aNewCourseWarnsAboutLabsWithErrors() throws {
        try workspace.save("shop/draft.md", replacing: "beginner", with: "easy")
        var warnings: [String] = []
        _ = try LabTemplate.create("courses/rest", in: workspace.labs) { warnings.append($0) }
        #expect(warnings.map { $0.hasPrefix("shop/draft has errors and was left out.") } == [true])
    }

    @Test func aLabThatIsTooLargeIsReportedWithItsSize() throws {
        try write(String(repeating: "\n", count: 200 << 10), to: "shop/draft.md")
        let found = try LintPaths.diagnostics([], in: workspace.library)
        #expect(found.map(\.message) == ["The file has 200 KiB, more than the limit of 128 KiB"])
    }

    @Test func aLabIsNamedAfterItselfAndAFolderAfterItsTopic() throws {
        let file = try workspace.save("web/only.md")
        for argument in ["web/only", file] {
            #expect(try PackDraft(argument, in: workspace.library).pack?.name == "web-only")
        }
        #expect(try PackDraft(workspace.labs + "/web", in: workspace.library).pack?.name == "web")
    }
}
