package import SimKernel

/// A mongos with its cached routing tables. It notices that one is stale only when a shard refuses a request.
package struct Router: Sendable {
    package let host: String
    package internal(set) var startedAt: Micros
    package internal(set) var isDown = false
    package internal(set) var isPaused = false
    package var tables = NamespaceMap<RoutingTable>()
    /// How often it has read a table from the config servers.
    package var refreshes = 0
    /// Requests that a shard has refused with StaleConfig.
    package var staleConfigErrors = 0
}
