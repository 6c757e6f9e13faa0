import Classroom
import Grading
import LabHosting
import LabServer
import LabViews
import Storage
import Wording

/// The signs of copying in a class, with links to the inputs that they are about.
struct CopyingList {
    private static let maxRowsPerLab = 200

    private let labs: [LabCopying]
    private let names: [PersonID: String]
    private let address: ClassAddress
    private let catalogue: Catalogue

    init(_ items: [ReplayItem], of labClass: LabClass, in classes: ClassStore, catalogue: Catalogue) throws {
        labs = try LabCopying.find(among: items, of: labClass.id, in: classes)
        names = try classes.members(of: labClass.id).labels
        (address, self.catalogue) = (ClassAddress(labClass), catalogue)
    }

    private var count: Int { labs.reduce(0) { $0 + $1.signs.count } }
    private var compared: Int { labs.reduce(0) { $0 + $1.work.count } }

    /// Nil if nothing has been compared, where a zero would mislead.
    var tally: Markup? {
        guard compared > 0 else { return nil }
        return .tally(
            count, "\(inflected("sign", for: count, plural: "signs")) of copying (\(compared) compared)")
    }

    var markup: Markup? {
        guard count > 0 else { return nil }
        return """
            <section class="card listing copying">
              <header><h2 id="copying">Signs of copying</h2>
                <p class="dim">These are reasons to look, not proof, and they change no grade. Click a name to see the work.</p></header>
              <div class="sheet" tabindex="0" role="region" aria-labelledby="copying"><table>
                <thead><tr><th scope="col">Learner</th><th scope="col">Compare with</th><th scope="col">Lab</th>
                  <th scope="col">Sign</th></tr></thead>
                <tbody>\(labs.map(rows))</tbody>
              </table></div>
            </section>
            """
    }

    private func rows(of lab: LabCopying) -> Markup {
        let title = catalogue.title(ofLab: lab.lab)
        let rows = lab.signs.prefix(Self.maxRowsPerLab).map { sign -> Markup in
            let links = sign.places.map { link(to: $0, in: lab) }
            let excerpt: Markup? = sign.excerpt.map { " <code>\($0)</code>" }
            return """
                <tr><th scope="row">\(links[0])</th><td>\(Array(links.dropFirst()))</td><td>\(title)</td>
                  <td class="wrap">\(sign.text)\(excerpt)</td></tr>
                """
        }
        let rest: Markup = """
            <tr><td colspan="4" class="dim">\(lab.signs.count - rows.count) more in this lab. <code>shardlab verify</code> lists all.</td></tr>
            """
        return "\(rows)\(if: rows.count < lab.signs.count, rest)"
    }

    private func link(to place: CopyingSign.Place, in lab: LabCopying) -> Markup {
        switch lab.work[place.work] {
        case .attempt(let stored, let name):
            let path = address.work(of: stored.person, lab: lab.lab, attempt: stored.attempt.id)
            return
                "<a href=\"\(url: path + (place.input.map { "&input=\($0)" } ?? ""))\">\(names[stored.person] ?? name)</a>"
        case .upload(let upload):
            return
                "<a href=\"\(url: address.upload(upload.id))\">\(upload.person.flatMap { names[$0] } ?? "") (upload)</a>"
        }
    }
}
