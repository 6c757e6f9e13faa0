import CloudPlatform
import LabEngine
import LabSandbox
import LabViews

/// `:replication`: the members of each replica set as they are now.
struct ReplicationPage {
    let session: Session
    let surface: Surface

    func lines() -> [String] { ReplicationText.lines(picture, on: surface) }

    private var picture: ReplicationPicture {
        let sandbox = session.state.sandbox
        return sandbox.platform.hasCluster ? ReplicationPicture(sandbox.cluster) : ReplicationPicture(sets: [])
    }
}
