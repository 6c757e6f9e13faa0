/// How a site authenticates requests.
package enum SiteAccess: Sendable, Equatable {
    /// Everyone is the user of this machine, so only direct requests from this machine are answered.
    case owner
    /// Learners join with a name and sign in with their personal link. The names are those that the server is
    /// known by, besides its IP addresses.
    case personalLinks(hostNames: Set<String>)
}
