import Classroom
import LabFormat
package import LabHosting
package import LabLibrary

/// Where a site finds the images that its texts name. Its methods may read files.
package enum ImageSource: Sendable {
    case library(LabProvider)
    /// The images of the previewed lab, which change with its files.
    case preview(@Sendable () -> LabImages)

    func images(ofLab id: String, packs: [ClassPacks]) -> LabImages {
        switch self {
        case .library(let labs): (try? labs.including(packs))?.images(ofLab: id) ?? LabImages()
        case .preview(let images): images()
        }
    }

    func images(ofCourse id: String, packs: [ClassPacks]) -> LabImages {
        guard case .library(let server) = self, let labs = try? server.including(packs),
            let course = labs.catalogue().course(id)
        else { return LabImages() }
        return labs.images(of: course)
    }
}
