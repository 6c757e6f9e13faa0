package import LabSandbox

package enum SceneRegistry {
    /// If several scenes fit a step equally well, the first one is shown.
    package static let all: [any Scene.Type] = [
        RaceScene.self,
        DocumentsScene.self,
        TransactionsScene.self,
        RegionsScene.self,
        PoolsScene.self,
        ScalersScene.self,
        RingScene.self,
        BalancersScene.self,
        ServicesScene.self,
        HashingScene.self,
        PurchaseScene.self,
        CapacityScene.self,
        QueriesScene.self,
        ShardsScene.self,
        ReplicasScene.self,
        CloudScene.self,
        IndexScene.self,
        AccountScene.self,
        LoadTestScene.self,
        OplogScene.self,
        PrometheusScene.self,
        RequestsScene.self,
    ]

    package static func scene(named kind: String) -> (any Scene.Type)? { all.first { $0.kind == kind } }

    /// The scenes that have something to show.
    package static func available(in sandbox: Sandbox) -> [any Scene.Type] {
        all.filter { $0.isAvailable(in: sandbox) }
    }
}
