import Classroom
package import Grading
import LabHosting
import Logging

extension LabSite {
    /// Sends the grades of this site's classes to their platforms, once it is started.
    package var passback: PassbackService {
        let labs: LabProvider = labs
        let source = PassbackJobs.Labs(
            grades: {
                try ClassGrades(
                    of: $0, in: ClassStore(labs.store), rules: labs.includingPacks(of: $0).courseRules, people: $1)
            },
            ids: { Set(try labs.includingPacks(of: $0).catalogue().labs.keys) })
        return PassbackService(
            PassbackJobs(classes: ClassStore(labs.store), labs: source) { message, details in
                Logger.server.warning("\(message)", metadata: details.mapValues { .string($0) })
            })
    }
}
