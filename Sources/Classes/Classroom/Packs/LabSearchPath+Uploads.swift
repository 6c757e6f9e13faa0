import Classroom
import LabLibrary
import Storage

extension LabSearchPath {
    /// With the packs that were uploaded to the classes of a store, for the commands that read stored work.
    func withUploads(in store: ProgressStore) throws(Problem) -> LabSearchPath {
        try Problem.wrapping { () throws(ProgressError) in try ClassStore(store).library(self) }
    }
}
