package import LabFormat
package import LabLibrary

extension LabProvider {
    /// The current lab's images, also used by attempts on earlier editions. Empty if the lab is missing or has errors.
    package func images(ofLab id: String) -> LabImages {
        guard let texts = try? lab(id).texts else { return LabImages() }
        let parsed = parsed
        return parsed.labImages.images(of: texts, id: id) { parsed.library.images(of: texts) }
    }

    package func images(of course: Course) -> LabImages {
        let parsed = parsed
        return parsed.courseImages.images(of: course, id: course.id) { parsed.library.images(of: course) }
    }
}
