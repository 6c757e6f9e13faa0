import ArgumentParser
import Authoring
import LabServer
import LabSites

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
        let path = try library.editablePath(of: lab)
        let site = try PreviewSite(file: path, library: library)
        try port.run(SiteServer(router: site.router(), address: ServerAddress.loopback)) { port in
            [
                "Previewing \(path) at http://127.0.0.1:\(port)/",
                "The page updates when you save the file. Press Ctrl-C to stop.",
            ]
        }
    }
}
