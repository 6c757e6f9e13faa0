/// Changes several fields of an array's element with one check of its bounds and uniqueness, instead of one for each.
@inline(__always)
func update<Value>(_ value: inout Value, _ change: (inout Value) -> Void) { change(&value) }
