import Foundation
import LabEngine
import LabFormat
import LabHosting
import LabLibrary
import LabServer
import Synchronization
import SystemIO

/// The labs and courses of `shardlab serve`: those that `shardlab run` plays, read again when their files change.
final class SiteSupply: Sendable {
    private struct State {
        var catalogue: Catalogue?
        var files: FileWatch
        var lastLook = ContinuousClock.now
    }

    private let data: DataFolder
    private let folder: LabsFolder
    private let parsed = ParsedLabs()
    private let state: Mutex<State>

    /// How long changed files may go unnoticed.
    private static let patience = Duration.seconds(1)

    init(data: DataFolder) {
        self.data = data
        folder = LabSearchPath.current.nearest
        state = Mutex(State(files: FileWatch(Self.paths(folder))))
        // The first learner should not have to wait for it.
        _ = catalogue()
    }

    private static func paths(_ folder: LabsFolder) -> [String] {
        guard folder.diskPath != nil else { return [] }
        return folder.ids().map { folder.path($0 + ".md") }
            + folder.courseNames().map { folder.path("\(LabsFolder.courses)/\($0).md") }
    }

    @Sendable
    func catalogue() -> Catalogue {
        state.withLock { state in
            if let known = state.catalogue {
                guard folder.diskPath != nil, ContinuousClock.now - state.lastLook > Self.patience else { return known }
                state.lastLook = .now
                guard state.files.hasChange(Self.paths(folder)) else { return known }
            }
            let new = Catalogue(folder, parsed: parsed)
            state.catalogue = new
            return new
        }
    }

    /// Only labs of the catalogue: a name never becomes a path.
    @Sendable
    func edition(_ id: String) throws(HostingError) -> (LabEdition, LogicTexts) {
        guard let source = LabSearchPath.current.folders.first(where: { $0.ids().contains(id) }) else {
            throw .noLab("There is no lab \"\(id)\".")
        }
        do throws(LibraryError) {
            return try parsed.lab(id, in: source)
        } catch {
            throw .noLab(error.message)
        }
    }

    /// The rules of a course, as `shardlab run --course` has them.
    @Sendable
    func refusal(_ key: AttemptKey) -> String? {
        guard !key.course.isEmpty else { return nil }
        do {
            guard let course = try LabSearchPath.current.course(played: key.course) else { return nil }
            let counts = key.mode.counts && key.practiceSeed == nil
            try CourseGuide(
                course, learner: key.learner, library: .current, store: data.existingStore(), dataPath: data.path
            ).checkMayPlay(
                key.lab, mode: key.mode, counts: counts)
            return nil
        } catch {
            return "\(error)"
        }
    }
}

extension Catalogue {
    /// The labs and courses of a folder, without those that cannot be played.
    init(_ folder: LabsFolder, parsed: ParsedLabs) {
        let labs = folder.ids().compactMap { id -> Lab? in
            guard let lab = try? parsed.lab(id, in: folder).edition.lab else { return nil }
            return Lab(
                id: id, title: lab.withoutValues(lab.title), difficulty: lab.difficulty.rawValue, minutes: lab.minutes,
                points: lab.points, steps: lab.steps.count, modes: lab.modes)
        }
        self.init(
            courses: folder.coursesInOrder().map { course in
                Course(title: course.title, audience: course.audience, labs: course.labs.map(\.lab.name))
            }, labs: labs)
    }
}
