import BSON
import Foundation
import LabSandbox
import LabShell
import LabViews
import Scenes
import TestSupport
import Testing

/// A sandbox with a shell, for setting up a scene and for comparing its figures with the shell's.
struct Playground {
    var sandbox: Sandbox
    private var shell = Shell(database: "shop")

    init(_ configuration: SandboxConfiguration = SandboxConfiguration(shards: 1), seed: UInt64 = 1) {
        sandbox = Sandbox(configuration, seed: seed)
    }

    @discardableResult
    mutating func run(_ code: String, sourceLocation: SourceLocation = #_sourceLocation) throws -> BSONValue {
        let result = shell.run(code, on: &sandbox)
        try #require(result.error == nil, "\(code): \(result.error?.message ?? "")", sourceLocation: sourceLocation)
        return result.value ?? .null
    }

    func scene<Kind: Scene>(_: Kind.Type, parts: [String] = []) -> Kind { Kind(sandbox, focus: Focus(parts)) }

    /// Checks the size and the layout of a scene, and that the shell understands each command in its menus.
    func expectUsable(_ scene: any Scene, sourceLocation: SourceLocation = #_sourceLocation) {
        let rendered = RenderedScene(scene)
        #expect(layoutProblems(of: scene) == [], sourceLocation: sourceLocation)
        #expect(rendered.markup.utf8.count < 40_000, sourceLocation: sourceLocation)
        #expect(rendered.parts.count <= 64, sourceLocation: sourceLocation)
        for command in Set(rendered.parts.flatMap(\.commands)) {
            var copy = self
            let error = copy.shell.run(command.code, on: &copy.sandbox).error
            let isMalformed = ["SyntaxError", "ReferenceError", "TypeError"].contains(error?.name ?? "")
            #expect(!isMalformed, "\(command.code): \(error?.message ?? "")", sourceLocation: sourceLocation)
        }
    }
}

/// The overlapping and clipped texts of a scene in all layouts.
func layoutProblems(of scene: any Scene, options: RenderOptions = RenderOptions()) -> [String] {
    SceneLayout.allCases.flatMap { layout in
        var options = options
        options.layout = layout
        return RenderedScene(scene, options: options).layoutProblems.map { "\(layout): \($0)" }
    }
}

/// Compares a scene with `Golden/NAME.svg` and `Golden/NAME.txt`, and checks its layouts.
func expectGolden(_ scene: any Scene, _ name: String, sourceLocation: SourceLocation = #_sourceLocation) throws {
    #expect(layoutProblems(of: scene) == [], sourceLocation: sourceLocation)
    let files = [
        "svg": RenderedScene(scene).markup.source.replacing("><", with: ">\n<") + "\n",
        "txt": scene.lines(on: Surface(width: 120)).joined(separator: "\n") + "\n",
    ]
    for (suffix, text) in files {
        try Golden.expect(text, named: "\(name).\(suffix)", sourceLocation: sourceLocation)
    }
}
