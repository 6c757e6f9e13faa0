import LabFormat
import LabViews
import ShellSyntax

extension ProseAlert {
    var paint: Paint {
        switch self {
        case .note: .blue
        case .tip: .green
        case .important: .magenta
        case .warning: .yellow
        case .caution: .red
        }
    }
}

extension Highlight.Kind {
    var paint: Paint {
        switch self {
        case .keyword: .magenta
        case .function: .cyan
        case .string: .green
        case .constant: .yellow
        case .comment: .dim
        }
    }
}
