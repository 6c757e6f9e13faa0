import Classroom
import Foundation
import LTI
import Storage
import StoreTestSupport
import SystemIO

extension ManagedSite {
    /// Signs somebody in as a verified launch from the site's only platform does.
    @discardableResult
    func launch(
        _ subject: String, as role: String = "Learner", from course: String, custom: JSON = .null, name: String? = nil,
        idNumber: JSON = .null
    ) throws -> (user: User, labClass: LabClass) {
        let platform = try classes.platforms().first?.id ?? SimulatedPlatform(.moodle).register(in: classes)
        let core = "https://purl.imsglobal.org/spec/lti/claim"
        let launch = Launch(verified: [
            "sub": .string(subject), "name": .string(name ?? subject), "nonce": .string(UUID().uuidString),
            "\(core)/roles": [.string(role)], "\(core)/context": ["id": .string(course), "title": .string(course)],
            "\(core)/custom": custom, "\(core)/lis": ["person_sourcedid": idNumber],
        ])
        let accepted = try classes.accept(launch, from: platform, expires: 0, clock: 0)
        return (try Self.signIn(accepted.person, classes), accepted.labClass)
    }
}
