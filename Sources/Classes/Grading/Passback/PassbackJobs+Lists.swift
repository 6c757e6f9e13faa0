import Classroom
import LTI
import Storage

extension PassbackJobs {
    /// Fetches until nothing is due, or the platform is unavailable.
    func fetchLists(from platform: Int64, until shouldStop: StopCondition) throws {
        try client(for: platform)?.forgetWithheldScopes()
        while !shouldStop(), let client = try client(for: platform) {
            let start: Int64 = try now()
            guard let list = try classes.startFetch(from: platform, now: start) else { return }
            do {
                let length: Int =
                    switch list.kind {
                    case .columns: try fetchColumns(list, with: client)
                    case .roster: try fetchRoster(list, with: client, started: start, until: shouldStop)
                    }
                try classes.finishFetch(of: list, .success(length), now: now())
                try classes.endOutage(of: platform, now: start)
            } catch let error as ServiceError {
                try classes.finishFetch(of: list, .failure(error), now: now())
                if case .unavailable = error.kind { return try recordOutage(of: platform, error) }
            }
        }
    }

    private func fetchColumns(_ list: PlatformList, with client: ServiceClient) throws -> Int {
        guard let scope = [ServiceScope.readLineItems, .lineItems].first(where: list.scopes.contains) else {
            throw ServiceError.withheld(.readLineItems)
        }
        let items: [LineItem] = try client.lineItems(at: list.url, scope: scope)
        guard let labClass = try classes.labClass(id: list.classID) else { return 0 }
        try classes.setLineItems(items, from: list, labs: labs.ids(labClass))
        try adoptDates(of: items, in: labClass)
        return items.count
    }

    /// If a lab has several columns, the earliest opening date and the latest due date apply.
    private func adoptDates(of items: [LineItem], in labClass: LabClass) throws {
        guard labClass.ended == nil else { return }
        let (old, linked) = (try classes.schedule(of: labClass), try classes.lineItemLabs(in: labClass.id))
        var new: Schedule = old
        for case (let lab?, let columns) in Dictionary(grouping: items, by: { linked[$0.url] }) {
            new.setPlatformDue(columns.compactMap(\.due).max(), of: lab, now: try now())
            new.setPlatformOpening(columns.compactMap(\.opens).min(), of: lab)
        }
        try labs.grader(labClass).savePlatformDates(new, replacing: old, now: now())
    }

    private func fetchRoster(
        _ list: PlatformList, with client: ServiceClient, started: Int64, until shouldStop: StopCondition
    ) throws -> Int {
        var (active, inactive): (Set<PersonID>, Set<String>) = ([], [])
        try client.members(at: list.url) { page in
            guard !shouldStop() else { throw ServiceError(.failed, "The update was interrupted.") }
            active.formUnion(try classes.addToRoster(page.active, of: list.classID, now: now()))
            inactive.formUnion(page.inactive)
        }
        guard !active.isEmpty else {
            throw ServiceError(.refused(status: nil), "The platform listed no active members, so nobody was removed.")
        }
        try classes.finishRoster(of: list.classID, active: active, inactive: inactive, started: started)
        return active.count
    }
}
