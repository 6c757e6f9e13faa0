import Foundation
import SQLDatabase
import SystemIO

/// Why the store cannot be used. Each message says what to do, and stored work is never lost.
package enum StoreError: UserError, Hashable {
    case damaged(path: String, detail: String)
    case newer(path: String)
    /// There is no disk space for an input.
    case full(path: String)
    /// An input cannot be written for another reason.
    case unwritten(path: String, detail: String)
    /// Something other than an input cannot be written.
    case noRoom(path: String, detail: String)
    case unusable(path: String, detail: String)
    case readOnly(path: String, detail: String)
    case busy(path: String)
    /// The folder's file system refuses locks.
    case unlockable(folder: String, detail: String)
    /// Another run has this attempt open.
    case attemptTaken(lab: String, holder: String)
    /// The learner cannot be deleted while another run has one of their attempts open.
    case learnerBusy(String, lab: String, holder: String)
    /// The stored attempt was deleted, or its last line is not the one that the open run wrote or read.
    case changedElsewhere(lab: String)
    /// A written answer has changed since the text that was edited. This is its current text.
    case newerAnswer(String)
    /// The file was moved or deleted while it was open.
    case missing(path: String)
    /// The file was replaced during a transaction.
    case replaced(path: String)
    /// The database server does not answer.
    case unreachable(store: String, detail: String, outcome: WriteOutcome = .notWritten)
    /// The database server has refused a request.
    case databaseFailed(store: String, detail: String, outcome: WriteOutcome = .notWritten)
    /// The database does not have our tables, and they were not to be created.
    case uninitialized(store: String)
    case unknownLearner(String)
    /// A request that cannot be carried out, such as a name that is taken. The message can be shown to any user.
    case rejected(String)
    /// The database server can be read, but not written.
    case unwritable(store: String, fault: StoreFault, outcome: WriteOutcome)

    package var message: String { description }

    package var description: String {
        switch self {
        case .damaged(let store, let detail) where PostgresURL(store) != nil:
            "The data in \(store) is damaged (\(detail)). Restore a backup."
        case .newer(let store) where PostgresURL(store) != nil:
            "\(store) was written by a newer version of shardlab. Use that version, or another --store."
        case .unusable(let store, let detail) where PostgresURL(store) != nil:
            "Cannot use the database \(store) (\(detail))."
        case .damaged(let path, let detail):
            "\(path) is damaged or is not a progress file (\(detail)). Delete \(ProgressFile.journal(DataStore.fileName)) and restore a backup, or move both files away to start over."
        case .newer(let path):
            "\(path) was written by a newer version of shardlab. Use that version, or another --data-dir."
        case .full(let path):
            "The disk that holds \(path) is full; your last input was not saved or counted. Free some space and enter it again."
        case .unwritten(let path, let detail):
            "Cannot write \(path) (\(detail)); your last input was not saved or counted. Free some space or raise the file size limit, then enter it again."
        case .noRoom(let path, let detail):
            "Cannot write \(path) (\(detail)). Free some disk space and try again, or choose another --data-dir."
        case .unlockable(let folder, let detail):
            "Cannot lock files in \(folder) (\(detail)), so two processes could overwrite each other's work. Choose a folder on another file system with --data-dir."
        case .unusable(let path, let detail), .readOnly(let path, let detail):
            "Cannot use \(path) (\(detail)). Check its permissions, or choose another --data-dir."
        case .busy(let path):
            "Timed out waiting for another program to unlock \(path). Close that program and try again."
        case .attemptTaken(let lab, let holder):
            "\(lab) is already open in another run (\(holder)). Continue there, or quit that run first."
        case .learnerBusy(let learner, let lab, let holder):
            "\(learner) has \(lab) open in another run (\(holder)), so nothing was deleted. End that run with :quit, then try again."
        case .changedElsewhere(let lab):
            "The saved work on \(lab) was changed or deleted after you opened it; your last input was not saved or counted. Open the lab again to continue from the saved state."
        case .newerAnswer: "This answer was changed in another window, so your text was not saved."
        case .missing(let path):
            "\(path) was moved or deleted, so nothing can be saved. Put it back, or restore a backup."
        case .replaced(let path):
            "\(path) was moved, deleted or replaced while it was open; your last input was not saved or counted. Open the lab again to continue from the saved state."
        case .unreachable(let store, let detail, .notWritten):
            "Cannot reach the database \(store) (\(detail)). Check that it is running, and try again."
        case .unreachable(let store, let detail, let outcome):
            "Cannot reach the database \(store) (\(detail)). \(outcome.advice)"
        case .databaseFailed(let store, let detail, let outcome):
            "Cannot use the database \(store) (\(detail))."
                + (outcome == .inputNotSaved ? " Your last input was not saved or counted." : "")
        case .unwritable(let store, let fault, let outcome):
            "Cannot write to \(store): \(fault.text)."
                + (outcome == .inputNotSaved ? " Your last input was not saved or counted." : "")
        case .uninitialized(let store): "\(store) has no ShardLab tables. Check the name of the database."
        case .unknownLearner(let id):
            "There is no learner \"\(id)\". Run shardlab learners list to see all learners."
        case .rejected(let message): message
        }
    }

    /// Translates an error that is not specific to a database.
    package init(any error: any Error, path: String) {
        switch error {
        case let error as StoreError: self = error
        case is Row.DecodingError: self = .damaged(path: path, detail: "a value has the wrong type")
        case is DecodingError: self = .damaged(path: path, detail: "a record cannot be read")
        default: self = .unusable(path: path, detail: error.localizedDescription)
        }
    }
}

/// What is known about a failed transaction on a database server.
package enum WriteOutcome: Sendable, Hashable {
    case notWritten
    case inputNotSaved
    /// The connection failed during the commit.
    case unconfirmed
    case inputUnconfirmed

    /// What to tell the user who made the request. It reveals no details of the database.
    package var advice: String {
        switch self {
        case .notWritten: "Try again in a moment."
        case .inputNotSaved: "Your last input was not saved or counted; enter it again in a moment."
        case .unconfirmed: "Your change may or may not have been saved; check before you repeat it."
        case .inputUnconfirmed: "Your last input may or may not have been saved; open the lab again to see."
        }
    }
}
