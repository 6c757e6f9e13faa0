import Classroom
import LabEngine
import LabServer
import Storage

/// Applies a form of an upload's page.
struct UploadChange {
    let upload: Upload
    let classID: ClassID
    let classes: ClassStore

    static func storedValues(_ upload: Upload) -> StoredValues {
        StoredValues(state: "\(upload.person?.description ?? "") \(upload.decision?.description ?? "")")
    }

    /// Returns why the form is refused, or nil.
    func apply(_ fields: FormFields) throws -> String? {
        switch fields["do"] {
        case "assign":
            guard let id = fields["person"].flatMap({ PersonID($0) }),
                try classes.member(id, of: classID)?.role == .learner
            else { return "Choose a learner of this class." }
            try assign(to: id)
        case "add":
            guard let name = LearnerName.normalized(fields["name"] ?? "") else {
                return "Enter a name of \(LearnerName.limits)."
            }
            guard let person = try classes.addMember(named: name, to: classID, clock: WallTime.now()) else {
                return "The name \(name) is taken or reserved. Choose that learner, or enter another name."
            }
            try assign(to: person.id)
        case "decide":
            let decisions: [String: Bool?] = ["yes": true, "no": false, "default": nil]
            guard let decision = decisions[fields["counts"] ?? ""] else { return "Choose whether the upload counts." }
            try classes.setDecision(decision, of: upload)
        default: return "The form is not valid."
        }
        return nil
    }

    /// Also assigns the unassigned uploads that contain the same learner name.
    private func assign(to person: PersonID) throws {
        var uploads = [upload]
        if upload.person == nil, let name = upload.result?.learner, name != SessionIdentity.unnamed {
            uploads += try classes.uploads(in: classID).filter { $0.person == nil && $0.result?.learner == name }
        }
        try classes.assign(uploads, to: person)
    }
}
