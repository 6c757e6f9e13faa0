package import LabLibrary
package import Storage

extension LabSearchPath {
    /// With the packs that were uploaded to the classes of a store, for the commands that read stored work.
    package func withUploads(in store: ProgressStore) throws -> LabSearchPath { try ClassStore(store).library(self) }
}
