package import LabLibrary
package import Storage

extension LabSearchPath {
    /// Adds the packs that were uploaded to a store's classes, for the commands that read stored work.
    package func withUploads(in store: DataStore) throws -> LabSearchPath { try ClassStore(store).library(self) }
}
