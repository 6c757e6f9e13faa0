import Classroom
import LabViews

/// The status of an upload. Those that need the instructor come first.
enum UploadState: Comparable {
    case unmatched, fromHome, refused, otherLab, waiting, excluded, counted

    init(_ upload: Upload, in schedule: Schedule) {
        guard let result = upload.result else {
            self = .waiting
            return
        }
        guard let best = result.attempts.first, let lab = result.lab else {
            self = .refused
            return
        }
        if upload.decision == false {
            self = .excluded
        } else if !schedule.contains(lab) {
            self = .otherLab
        } else if upload.person == nil {
            self = .unmatched
        } else {
            self = upload.counts(best, in: schedule) ? .counted : .fromHome
        }
    }

    var tag: Markup {
        let (style, text): (String, String) =
            switch self {
            case .unmatched: ("warn", "No learner")
            case .fromHome: ("warn", "Not counted")
            case .refused: ("bad", "Refused")
            case .otherLab: ("", "Not a lab of this class")
            case .waiting: ("", "Waiting")
            case .excluded: ("", "Excluded")
            case .counted: ("good", "Counts")
            }
        return "<span class=\"tag \(style)\">\(text)</span>"
    }
}
