import LabEngine

extension VerifiedBatch {
    /// The files with identical inputs, and the signs of copying that involve other files.
    var copyingRemarks: [String] {
        let duplicates = DuplicateWork.find(in: results)
        let listed = Set(duplicates.flatMap { group in group.files.map { [group.lab, $0.file, $0.learner] } })
        var lines = duplicates.map(\.line)
        let byLab = Dictionary(grouping: results.filter(\.verification.accepted)) { $0.verification.lab ?? "" }
        for (lab, files) in byLab.sorted(by: { $0.key < $1.key }) {
            let work = files.compactMap { file in file.fingerprint.map { (file, $0) } }
            for sign in CopyingSearch(work.map { (owner: ClassReport.learner($0), fingerprint: $1) }).signs {
                let named = sign.places.map { work[$0.work].0 }.map { ($0.file, $0.verification.learner ?? "") }
                if named.count > 1, named.allSatisfy({ listed.contains([lab, $0, $1]) }) { continue }
                let names = named.map { "\($0) (\($1))" }.joined(separator: ", ")
                lines.append("Sign of copying in \(lab): \(names). \(sign.text)\(sign.excerpt.map { " " + $0 } ?? ".")")
            }
        }
        return lines
    }
}
