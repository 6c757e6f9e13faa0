import SimKernel

/// The outcome of an acknowledged write.
enum WriteResolution: Sendable, Hashable {
    /// Some leader shows it, or counts it.
    case visible
    /// It was replaced by a later write that had seen it.
    case overwritten
    /// It lost to a concurrent write, or to an earlier write that it was meant to replace.
    case lost(to: Int, because: Reason)

    enum Reason: String, Sendable, Hashable {
        /// Neither writer had seen the other's write.
        case concurrent
        /// The writer had seen the write that won: its own clock was behind.
        case clock
    }

    var word: String {
        switch self {
        case .visible: "visible"
        case .overwritten: "overwritten"
        case .lost: "lost"
        }
    }
}

extension MultiLeaderStore {
    /// The outcome of every write from `first` on, in write order. Linear in the number of those writes.
    func fates(from first: Int = 0) -> [WriteResolution] {
        switch policy {
        case .lastWriterWins: return registerResolutions(from: first)
        case .versionVectors, .set: return dottedResolutions(from: first)
        case .counter: return Array(repeating: .visible, count: writes.count - first)
        }
    }

    /// A write is lost if a leader dropped it and no write that had seen it replaced it.
    private func registerResolutions(from first: Int) -> [WriteResolution] {
        let shown = shownWrites()
        return (first..<writes.count).map { index in
            if let drop = writes[index].dropped, !writes[index].isReplaced {
                return .lost(to: drop.kept, because: follows(index, drop.kept) ? .clock : .concurrent)
            }
            return shown.contains(index) ? .visible : .overwritten
        }
    }

    /// Whether `write` had seen `earlier`, directly or through a chain of writes.
    private func follows(_ write: Int, _ earlier: Int) -> Bool {
        var step = writes[write].seen
        while let index = step, index >= earlier {
            if index == earlier { return true }
            step = writes[index].seen
        }
        return false
    }

    private func shownWrites() -> Set<Int> {
        var shown = Set<Int>()
        for site in sites {
            for state in site.states {
                switch state {
                case .register(let register): shown.insert(register.write)
                case .dotted(let set): for entry in set.entries { shown.insert(entry.write) }
                case .counter, nil: break
                }
            }
        }
        return shown
    }

    /// Nothing is lost: what no leader shows was replaced or removed by a write that had seen it.
    private func dottedResolutions(from first: Int) -> [WriteResolution] {
        let shown = shownWrites()
        return (first..<writes.count).map { shown.contains($0) || writes[$0].kind == .remove ? .visible : .overwritten }
    }
}
