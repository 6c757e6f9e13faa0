import LabEngine
import Wording

/// The lab that `shardlab new` creates.
package enum LabTemplate {
    /// Words that an author is meant to replace.
    static let placeholder: String = "Describe the task here"

    /// Creates `topic/name.md` or `courses/name.md` in a labs folder without overwriting it, and returns its path.
    package static func create(_ id: String, in folder: String, warn: (String) -> Void = { _ in })
        throws(AuthoringError) -> String
    {
        let document = try NewDocument(id, in: folder)
        let title = capitalised(document.name.replacing("-", with: " "))
        return try document.write(
            document.isCourse ? CourseTemplate.text(title: title, in: document.labs, warn: warn) : text(title: title))
    }

    private static func text(title: String) -> String {
        """
        ---
        title: "\(title)"
        shardlab: \(Release.version)
        ---

        <!-- Read more: shardlab docs write/FirstLab, or a section, as in shardlab docs reference/LabFormat#checks -->

        ## Ship the paid orders

        ```shell setup
        db.orders.insertMany([{ _id: 1, status: "paid" }, { _id: 2, status: "open" }, { _id: 3, status: "paid" }])
        ```

        \(placeholder): insert a document `{ order: ID }` into `parcels` for each paid order in `orders`.

        ```check points=4 "Each paid order has a parcel"
        const shipped = db.parcels.find().sort({ order: 1 }).toArray().map(parcel => parcel.order)
        same(shipped, [1, 3])
          //> You have {{= shipped.length}} parcels. Each paid order needs one, and no other order does.
        ```

        ```shell solution
        db.orders.find({ status: "paid" }).forEach(order => db.parcels.insertOne({ order: order._id }))
        ```

        ```shell wrong "ships every order"
        db.orders.find().forEach(order => db.parcels.insertOne({ order: order._id }))
        ```

        ```hint
        `db.orders.find({ status: "paid" })` lists the paid orders.
        ```

        """
    }
}
