/// The privilege that a command requires: actions from the manual's list, and their resource.
enum RequiredPrivilege: Sendable, Hashable {
    /// No privilege and no login.
    case anybody
    /// A login, but no privilege.
    case login
    /// On the collection that the first field names.
    case onCollection([String])
    /// On the database that the command is sent to.
    case onDatabase([String])
    /// On the full namespace or the database in the first field, such as "shop.orders".
    case onNamespace([String])
    case onCluster([String])
    /// On one collection of the config database.
    case onConfig(String, [String])
}
