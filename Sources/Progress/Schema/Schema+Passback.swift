extension Schema {
    /// The queue of grades for platforms.
    static let passback = ""
}
