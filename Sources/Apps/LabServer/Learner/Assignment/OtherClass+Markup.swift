import Classroom
import LabEngine
import LabHosting
import LabViews
import Storage

extension OtherClass {
    /// The notice, with a link to the lab in that class unless it has ended.
    func markup(openingThere address: LabAddress) -> Markup {
        var there = LabAddress(lab: address.lab)
        there.classID = id
        return "\(notice)\(if: !hasEnded, " <a href=\"\(url: there.path())\">Open it in \(name)</a>")"
    }
}

extension LabPage {
    var classWithoutCredit: OtherClass? {
        live.session.journal.header.isGraded ? visitor.access.classWithoutCredit(forAttempt: live.savedID) : nil
    }
}
