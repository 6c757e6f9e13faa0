import LabEngine
import LabFormat
import LabLibrary
import LabMarkup
import SystemIO

/// Where the parts of a handout are: each on a page of its own, or all on one. URLs are relative.
struct Addresses {
    enum Part: Hashable {
        case cover
        /// The value is the lab's index.
        case lab(Int)
        case appendix
    }

    let handout: Handout
    let parts: [Part]
    let images: EmbeddedImages
    private let isOnePage: Bool
    private let labFiles: [String]
    /// Shared by all pages, since each part has its own id prefix.
    private let ids = PageIDs()

    /// File systems allow 255 bytes, and a letter can take four.
    private static let maxNameLength = 56

    init(_ handout: Handout, isOnePage: Bool, maxImageBytes: Int) {
        images = EmbeddedImages(limit: maxImageBytes)
        self.handout = handout
        self.isOnePage = isOnePage
        let hasAppendix = !handout.readings.isEmpty || handout.course?.course.questions.isEmpty == false
        parts =
            (handout.course == nil ? [] : [.cover]) + handout.labs.indices.map(Part.lab)
            + (hasAppendix ? [.appendix] : [])
        var taken: Set<String> = ["index", "print", "appendix"]
        labFiles = handout.labs.enumerated().map { index, played in
            var name = String(OutputFile.name(of: [played.lab.id]).prefix(Self.maxNameLength))
            while !taken.insert(name).inserted { name += "-\(index + 1)" }
            return name + ".html"
        }
    }

    func file(of part: Part) -> String {
        switch part {
        case .cover: Handout.firstPage
        case .lab(let index): handout.course == nil ? Handout.firstPage : labFiles[index]
        case .appendix: "appendix.html"
        }
    }

    func id(of part: Part) -> String {
        switch part {
        case .cover: "cover"
        case .lab(let index): "lab-\(index + 1)"
        case .appendix: "appendix"
        }
    }

    func id(ofStep number: Int, inLab index: Int) -> String { "\(id(of: .lab(index)))-step-\(number)" }

    func id(ofReading index: Int) -> String { "reading-\(index + 1)" }

    /// - Parameter id: An element of the part; nil for its beginning.
    func link(to part: Part, id: String? = nil) -> String {
        isOnePage ? "#\(id ?? self.id(of: part))" : file(of: part) + (id.map { "#\($0)" } ?? "")
    }

    func link(toStep number: Int, inLab index: Int) -> String {
        link(to: .lab(index), id: id(ofStep: number, inLab: index))
    }

    func link(toReading index: Int) -> String { link(to: .appendix, id: id(ofReading: index)) }

    /// "2.3" in a course, "3" in a single lab.
    func label(ofStep number: Int, inLab index: Int) -> String {
        handout.course == nil ? "\(number)" : "\(index + 1).\(number)"
    }

    func label(ofReading index: Int) -> String { "A.\(index + 1)" }

    // MARK: Texts

    func prose(of course: HandoutCourse) -> ProseMarkup {
        completing(ProseMarkup(course.course), in: id(of: .cover)) { course.images.file($0) }
    }

    /// The renderer for a step's text, or for the introduction if `step` is nil.
    func prose(ofLab index: Int, step: Int? = nil) -> ProseMarkup {
        let played = handout.labs[index]
        let section = step.map { id(ofStep: $0, inLab: index) } ?? id(of: .lab(index))
        return completing(ProseMarkup(played.plan), in: section) { played.source.images.file($0) }
    }

    func prose(ofReading index: Int) -> ProseMarkup {
        let (reading, lab) = handout.readings[index]
        let (images, enhancement) = (handout.labs[lab].source.images, reading.enhancement)
        return completing(prose(ofLab: lab).reading(enhancement), in: id(ofReading: index)) {
            images.file($0, enhancement: enhancement.id)
        }
    }

    private func completing(
        _ prose: ProseMarkup, in section: String, image: @escaping (String) -> ImageFile?
    ) -> ProseMarkup {
        var prose = prose
        (prose.ids, prose.idPrefix, prose.isStatic) = (ids, section + "-", true)
        prose.address = address
        prose.image = { [images] in image($0).flatMap(images.embed) }
        return prose
    }

    /// Nil for a target that is not part of the handout.
    private func address(of target: LinkTarget) -> String? {
        switch target {
        case .lab(let name, let anchor):
            guard let index = handout.labs.firstIndex(where: { $0.lab.id == name }) else { return nil }
            let played = handout.labs[index]
            guard let place = anchor.flatMap(played.lab.place(ofAnchor:)) else { return link(to: .lab(index)) }
            guard let step = place.step else { return link(to: place, in: id(of: .lab(index)), .lab(index)) }
            return played.plan.steps.first { $0.id == step }.map {
                link(to: place, in: id(ofStep: $0.number, inLab: index), .lab(index))
            }
        case .enhancements(let topic, let anchor):
            let all = handout.readings.map(\.reading.enhancement)
            let own = all.filter { $0.file == "\(topic)/enhancements" }
            let place = anchor.flatMap(FileAnchors(own).place)
            let name = anchor == nil ? own.first?.id : place?.step
            return all.firstIndex { $0.id == name }.map { link(to: place, in: id(ofReading: $0), .appendix) }
        case .course(let name, let anchor):
            guard let course = handout.course?.course, course.id == name else { return nil }
            return link(to: anchor.flatMap(FileAnchors(course).place), in: id(of: .cover), .cover)
        case .web, .mail, .scene, .terminal, .unsupported: return nil
        }
    }

    private func link(to place: LinkPlace?, in section: String, _ part: Part) -> String {
        link(to: part, id: place?.heading.map { "\(section)-\(ProseMarkup.id(ofHeading: $0))" } ?? section)
    }
}

/// Turns images into data URLs, so that an author's SVG is never a document that a browser could open.
final class EmbeddedImages {
    /// The limit on embedded image data. Every use of an image is a copy, so a lab's own limits do not bound a page.
    static let maxBytes = 256 << 20

    private let limit: Int
    private var addresses: [String: String] = [:]
    private var usedBytes = 0

    init(limit: Int) {
        self.limit = limit
    }

    /// Nil beyond the limit.
    func embed(_ file: ImageFile) -> (address: String, info: ImageInfo)? {
        guard usedBytes <= limit, let address = addresses[file.name] ?? file.dataAddress() else { return nil }
        addresses[file.name] = address
        usedBytes += address.utf8.count
        return (address, file.info)
    }

    func checkLimit() throws {
        guard usedBytes > limit else { return }
        throw PlainError(
            "The images in this handout exceed \(limit >> 20) MiB. Make them smaller, or export single labs.")
    }
}
