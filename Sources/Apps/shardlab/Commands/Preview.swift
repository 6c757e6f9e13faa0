import ArgumentParser
import LabLibrary
import LabServer
import Storage
import SystemIO

/// Shows a lab in a browser while it is written.
struct Preview: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Show a lab in a browser while you write it.",
        discussion: """
            Shows the learner's page and updates it when you save the file. You can switch between steps, modes and \
            answers, and see the results of lint and the lab test. No progress is saved.
            """)

    @Argument(help: "A lab in the labs folder (topic/name), or the path of a lab file.", completion: .labs)
    var lab: String

    @OptionGroup var port: PortOption

    @OptionGroup var labs: LabsOptions

    func run() throws {
        let library = try labs.searchPath()
        let path = try Self.path(of: lab, in: library)
        let site = try Problem.wrapping { () throws(ProgressError) in
            try PreviewSite(file: path, library: library)
        }
        try port.run(SiteServer(router: site.router(), address: ServerAddress.loopback)) { port in
            [
                "Previewing \(path) at http://127.0.0.1:\(port)/",
                "The page updates when you save the file. Press Ctrl-C to stop.",
            ]
        }
    }

    /// The file to follow.
    private static func path(of lab: String, in library: LabSearchPath) throws -> String {
        if let folder = library.folder(ofLab: lab) {
            guard folder.diskPath != nil else {
                let kind = folder.isBundled ? "a bundled lab" : "in a pack file"
                throw Problem("\(lab) is \(kind) and cannot be edited. Pass the path of a lab file.")
            }
            return DisplayPath.relative(folder.path(lab + ".md"))
        }
        _ = try library.texts(of: lab)
        return lab
    }
}
