import ArgumentParser
import LabLibrary
import LabServer
import Progress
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

    func run() throws {
        let path = try Self.path(of: lab)
        let site = try Problem.wrapping { () throws(ProgressError) in
            try PreviewSite(file: path, library: .current)
        }
        try port.run(SiteServer(router: site.router(), address: ServerAddress.loopback)) { port in
            [
                "Previewing \(path) at http://127.0.0.1:\(port)/",
                "The page updates when you save the file. Press Ctrl-C to stop.",
            ]
        }
    }

    /// The file to follow.
    private static func path(of lab: String) throws -> String {
        let folder = LabSearchPath.current.nearest
        if folder.ids().contains(lab) {
            guard folder.diskPath != nil else {
                throw Problem("\(lab) is a bundled lab and cannot be edited. Pass the path of a lab file.")
            }
            return DisplayPath.relative(folder.path(lab + ".md"))
        }
        _ = try LabSearchPath.current.texts(of: lab)
        return lab
    }
}
