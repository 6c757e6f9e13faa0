import LabViews
package import Storage

extension Markup.StringInterpolation {
    package mutating func appendInterpolation<Tag>(_ id: RowID<Tag>) { appendInterpolation(id.number) }
}
