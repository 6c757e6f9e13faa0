extension Schema {
    /// Keep pages fast in a store with many people.
    static let indexes = ""
}
