package import LabEngine
package import LabFormat

extension Course {
    package func contains(lab: String) -> Bool { labs.contains { $0.lab.name == lab } }

    package func allowsMode(of header: JournalHeader) -> Bool { modes.contains { $0.rawValue == header.mode } }
}
