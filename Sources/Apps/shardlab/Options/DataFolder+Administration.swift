import LabLibrary
import Storage
import SystemIO

// An administrator who forgets to select the server's store gets their own, so these say which one is used.

extension DataFolder {
    /// Creates the store if it is missing.
    func storeToAdminister() throws -> DataStore {
        let opened: DataStore = try store()
        if opened.opening == .created {
            Console.printError(
                "Created the store \(opened.name). To use a server's store, pass --data-dir or --store, or run shardlab-admin."
            )
        }
        return opened
    }
}

extension DataStore {
    /// Prints to standard error, because scripts read links and JSON from standard output.
    func reportChange() { Console.printError("Changed the store \(name).") }
}
