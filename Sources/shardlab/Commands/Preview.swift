import ArgumentParser
import Foundation
import LabEngine
import LabFormat
import LabHosting
import LabLibrary
import LabServer
import Progress
import SystemIO

/// Shows a lab in a browser while it is written.
struct Preview: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Show a lab in a browser while you write it.",
        discussion: """
            The page is the learner's, and it follows the file as you save it. Around it are the lab's steps, modes and \
            answers, what lint finds, and what the lab test proves. Nothing is kept.
            """)

    @Argument(help: "topic/name in the folder labs, or the path of a lab's file.", completion: .labs)
    var lab: String

    @OptionGroup var port: PortOption

    func run() throws {
        let (feed, pool) = (PreviewFeed(), FairPool())
        let path = try Self.path(of: lab)
        let site = try Problem.wrapping { () throws(ProgressError) in
            try PreviewSite(feed, file: path, pool: pool, look: Self.look)
        }
        PreviewFollower(path: path, feed: feed, pool: pool).start()
        try port.run(SiteServer(router: site.router(), address: "127.0.0.1")) { port in
            ["\(path) is at http://127.0.0.1:\(port)/", "The page follows the file as you save it. Ctrl-C ends it."]
        }
    }

    @Sendable
    private static func look(_ session: Session, _ word: String, _ argument: String) -> SiteConfiguration.Look {
        guard word == "wrong" else { return SiteLook.answer(session, word, argument) }
        return SiteConfiguration.Look(lines: ["The buttons above this page play wrong answers."], hasFailed: true)
    }

    /// The file to follow.
    private static func path(of lab: String) throws -> String {
        let folder = LabSearchPath.current.nearest
        if folder.ids().contains(lab) {
            guard folder.diskPath != nil else {
                throw Problem("\(lab) is part of the program and does not change. Name a lab's file.")
            }
            return DisplayPath.relative(folder.path(lab + ".md"))
        }
        _ = try LabSearchPath.current.texts(of: lab)
        return lab
    }
}
