package import Storage
import Wording

extension StoreCopy {
    package var summary: String {
        let count: (String) -> Int = { tables[$0] ?? 0 }
        let contents: [String] = [
            counted(count("learner"), "person", plural: "people"), counted(count("class"), "class", plural: "classes"),
            counted(count("attempt"), "attempt"),
        ]
        return "Copied \(listed(contents)) (\(counted(rows, "row"))) from \(from) to \(to)."
    }
}
