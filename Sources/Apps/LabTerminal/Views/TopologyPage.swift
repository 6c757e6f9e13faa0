import CloudPlatform
import LabEngine
import LabSandbox
import LabViews
import SimKernel

/// `:topology`: the cluster as it is now, and its latest moves.
struct TopologyPage {
    let session: Session
    let surface: Surface

    func lines() -> [String] {
        let sandbox = session.state.sandbox
        guard sandbox.platform.hasCluster else { return ["There is no cluster yet."] }
        var lines = ClusterText.lines(ClusterPicture(sandbox.cluster), on: surface)
        let moves = MigrationPicture.all(in: sandbox.cluster)
        if !moves.isEmpty {
            lines += ["", surface.paint("Recent migrations", .bold)]
            lines += MigrationText.lines(moves, on: surface, now: sandbox.now.inSeconds, limit: 12)
        }
        return lines
    }
}
