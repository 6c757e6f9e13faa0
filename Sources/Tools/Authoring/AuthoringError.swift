import LabLibrary
package import SystemIO
import Wording

/// Why labs cannot be linted, tested, watched or created.
package enum AuthoringError: UserError, Equatable {
    case noSuchPath(String)
    case noLabs(folder: String)
    case noSuchStep(Int, lab: String, stepCount: Int)
    case cannotWatchBundledLabs
    case noOwnLabs
    case nothingToPack(String)
    case notOwn(String, pack: String?)
    case invalidLabName(String)
    case fileExists(String)
    case attachmentExists(String)
    case cannotCopyCourse
    case cannotWrite(String)
    case library(PlainError)

    package var message: String {
        switch self {
        case .noSuchPath(let path): "No such file or folder: \(path). Pass a lab file or a folder of labs."
        case .noLabs(let folder): "No labs found in \(folder). Pass a lab file or a folder of labs."
        case .noSuchStep(let step, let lab, let count): "\(lab) has no step \(step). It has \(counted(count, "step"))."
        case .cannotWatchBundledLabs: "Cannot watch labs that are bundled with the program. Pass a lab file."
        case .noOwnLabs: "There is no labs folder here or above. Pass a folder, or create a lab with shardlab new."
        case .nothingToPack(let name):
            "There is no course, file or folder \"\(name)\". Run shardlab list --courses to see the courses."
        case .notOwn(let name, let pack):
            "\(name) is not among your own labs: it is \(pack.map { "in the pack \($0)" } ?? "bundled with shardlab"). Pass one of yours, or their folder."
        case .invalidLabName(let name):
            "\"\(name)\" is not a valid lab name. Use topic/name or courses/name with lowercase letters, digits and hyphens."
        case .fileExists(let path): "\(path) already exists. Choose another name."
        case .attachmentExists(let path): "\(path) already exists with other content. Choose another topic."
        case .cannotCopyCourse: "--from copies a lab, not a course. Name both labs as topic/name."
        case .cannotWrite(let path): "Cannot write \(path). Check the path and its permissions."
        case .library(let error): error.message
        }
    }

    package var kind: UserErrorKind { if case .library(let error) = self { error.kind } else { .invalidInput } }
}

/// Runs `body`, and rethrows its error as one of this target.
func fromLibrary<T>(_ body: @autoclosure () throws(PlainError) -> T) throws(AuthoringError) -> T {
    do {
        return try body()
    } catch {
        throw .library(error)
    }
}
