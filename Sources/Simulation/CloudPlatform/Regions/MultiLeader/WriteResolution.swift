import SimKernel

/// What became of an acknowledged write.
enum WriteResolution: Sendable, Hashable {
    /// Some leader shows it, or counts it.
    case visible
    /// A later write had seen it.
    case overwritten
    /// It was dropped for a write that did not know of it, or that it had itself replaced.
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
    /// The fate of every write from `first` on, in the order of writing. Takes time in proportion to those writes.
    func fates(from first: Int = 0) -> [WriteResolution] {
        switch policy {
        case .lastWriterWins: return registerFates(from: first)
        case .versionVectors, .set: return dottedFates(from: first)
        case .counter: return Array(repeating: .visible, count: writes.count - first)
        }
    }

    /// A write is lost if a leader dropped it and no write that had seen it replaced it.
    private func registerFates(from first: Int) -> [WriteResolution] {
        let shown = shownWrites()
        return (first..<writes.count).map { index in
            if let drop = writes[index].dropped, !writes[index].isReplaced {
                return .lost(to: drop.kept, because: follows(index, drop.kept) ? .clock : .concurrent)
            }
            return shown.contains(index) ? .visible : .overwritten
        }
    }

    /// Whether a write had seen the other one, or what followed from it.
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
    private func dottedFates(from first: Int) -> [WriteResolution] {
        let shown = shownWrites()
        return (first..<writes.count).map { shown.contains($0) || writes[$0].kind == .remove ? .visible : .overwritten }
    }
}
