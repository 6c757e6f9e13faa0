import LabViews
import Storage

extension Markup.StringInterpolation {
    mutating func appendInterpolation<Tag>(_ id: RowID<Tag>) { appendInterpolation(id.number) }
}
