import Classroom
import LabFormat
import LabHosting
import LabLibrary
import Storage

/// Provides the URLs of a lab's or course's images. Most pages have none, so it looks them up on first use.
final class PageImages {
    private let folder: String
    private var query = ""
    private let load: () -> LabImages
    private lazy var images = load()

    /// An empty set of images, for a page that shows only their descriptions.
    init() {
        (folder, load) = ("", LabImages.init)
    }

    init(ofLab id: String, in classID: ClassID? = nil, from source: ImageSource, packs: [ClassPacks]) {
        query = classID.map { "?class=\($0)" } ?? ""
        folder = URLPrefix.applied(to: LabAddress(lab: id).path(ImageRoutes.folder))
        load = { source.images(ofLab: id, packs: packs) }
    }

    init(of course: Course, from labs: LabProvider) {
        folder = URLPrefix.applied(to: course.pagePath(ImageRoutes.folder))
        load = { labs.images(of: course) }
    }

    /// For `ProseMarkup.image`, in the text of the lab or course, or of an enhancement.
    func lookup(enhancement: String? = nil) -> (String) -> (address: String, info: ImageInfo)? {
        { [self] destination in
            images.file(destination, enhancement: enhancement).map { ("\(folder)/\($0.name)\(query)", $0.info) }
        }
    }
}
