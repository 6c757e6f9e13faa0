import ArgumentParser

extension ArgumentHelp {
    /// For the commands that print addresses of a server that runs separately.
    static let publicURL = ArgumentHelp(
        "The server's address. Defaults to the one that shardlab serve printed last.", valueName: "url")
}
