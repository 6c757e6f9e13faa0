import HTTPTypes
import SystemIO

extension ZipWriter {
    /// - Parameter advice: What the visitor can do if the server has no libarchive.
    static func download(instead advice: String, _ fill: (ZipWriter) throws -> Void) throws -> [UInt8] {
        do {
            return try archive(fill)
        } catch let failure as Failure {
            throw SiteError(failure, advice: advice)
        }
    }
}

extension SiteError {
    init(_ failure: ZipWriter.Failure, advice: String) {
        switch failure {
        case .libraryMissing:
            self.init(
                .notImplemented, "This server cannot create zip files, because libarchive is not installed. \(advice)",
                cause: "Cannot create a zip file: libarchive is not installed. On Debian, install libarchive13.")
        case .failed(let reason):
            self.init(
                .internalServerError, "The zip file cannot be created. \(advice)",
                cause: "Cannot create a zip file: \(reason)")
        }
    }
}
