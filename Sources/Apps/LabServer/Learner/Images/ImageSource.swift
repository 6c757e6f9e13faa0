import Classroom
import LabFormat
import LabHosting
import LabLibrary

/// Where a site finds the images that its texts name. Its methods may read files.
enum ImageSource: Sendable {
    case library(LabProvider)
    case preview(PreviewFeed)

    func images(ofLab id: String, packs: [ClassPacks]) -> LabImages {
        switch self {
        case .library(let labs): (try? labs.including(packs))?.images(ofLab: id) ?? LabImages()
        case .preview(let feed): feed.lab.images
        }
    }

    func images(ofCourse id: String, packs: [ClassPacks]) -> LabImages {
        guard case .library(let server) = self, let labs = try? server.including(packs),
            let course = labs.catalogue().course(id)
        else { return LabImages() }
        return labs.images(of: course)
    }
}
