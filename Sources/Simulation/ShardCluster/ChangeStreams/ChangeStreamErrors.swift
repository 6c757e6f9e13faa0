import QueryLanguage

extension CommandError {
    static func changeStreamFatal(_ message: String) -> CommandError {
        CommandError(code: 280, codeName: "ChangeStreamFatalError", message: message).labelled(.nonResumableStream)
    }

    static let changeStreamHistoryLost = CommandError(
        code: 286, codeName: "ChangeStreamHistoryLost",
        message: "Resume of change stream was not possible, as the resume point may no longer be in the oplog."
    ).labelled(.nonResumableStream)

    /// This error with the label that makes drivers resume a change stream, if the server adds it for this code.
    var labelledForChangeStream: CommandError {
        // StaleShardVersion, FailedToSatisfyReadPreference, StaleEpoch, RetryChangeStream, StaleConfig.
        let isResumable = RetryableErrors.driverCodes.contains(code) || [63, 133, 150, 234, 13_388].contains(code)
        return isResumable ? labelled(.resumableStream) : self
    }
}
