package import Foundation

extension URL {
    /// `shardlab` in the user's XDG data home.
    package static var userDataFolder: URL {
        func folder(_ path: String?) -> URL? {
            path.flatMap { $0.hasPrefix("/") ? URL(filePath: $0, directoryHint: .isDirectory) : nil }
        }
        if let dataHome = folder(EnvironmentVariable.dataHome.value) { return dataHome.appending(path: "shardlab") }
        let home = folder(EnvironmentVariable.value(named: "HOME")) ?? FileManager.default.homeDirectoryForCurrentUser
        return home.appending(path: ".local/share/shardlab")
    }
}
