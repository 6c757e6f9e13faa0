import Foundation
package import LabEngine
import LabFormat
package import LabLibrary
import LabViews
import SystemIO

/// `shardlab test --watch`: lints and tests labs, and again each time that one of their files is saved.
package struct TestWatch {
    let names: [String]
    let library: LabSearchPath
    /// Prints its findings.
    let test: ([LogicTexts]) throws -> Bool

    package init(names: [String], library: LabSearchPath, test: @escaping ([LogicTexts]) throws -> Bool) {
        self.names = names
        self.library = library
        self.test = test
    }

    package func run() throws -> Never {
        var watch = FileWatch(try files())
        while true {
            do {
                if try passesLint() { _ = try test(LabPaths.texts(names, in: library)) }
            } catch {
                Console.printError("\(error)")
            }
            try Console.print("Waiting until a file is saved. Ctrl-C ends it.")
            while !watch.hasChange((try? files()) ?? []) { Thread.sleep(forTimeInterval: 0.1) }
            try Console.print("")
        }
    }

    private func passesLint() throws -> Bool {
        let diagnostics = try LintPaths.diagnostics(try labs(), in: library)
        for diagnostic in diagnostics { try Console.print(TerminalText.cleanLine(diagnostic.rendered)) }
        return !diagnostics.contains { $0.severity == .error }
    }

    /// The labs' files.
    private func labs() throws -> [String] {
        let folder = library.nearest
        if names.isEmpty, let path = folder.diskPath { return LabFolderFiles(path).labs }
        let found = names.flatMap { name in
            if folder.diskPath != nil, folder.ids().contains(name) { return [folder.path(name + ".md")] }
            let files = LabFolderFiles(name).labs
            return files.isEmpty && !folder.ids().contains(name) ? [name] : files
        }
        guard !found.isEmpty else {
            throw Problem("These labs are part of the program and do not change. Name a lab's file.")
        }
        return found
    }

    /// The labs' files, and the enhancements beside them.
    private func files() throws -> [String] {
        let labs = try labs()
        return labs + Set(labs.map { LabFolderFiles.parent($0) + "/enhancements.md" }).sorted()
    }
}
