import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("shardlab preview")
    struct PreviewTests {
        @Test("The page follows the lab's file, also through mistakes, and shows what the test finds")
        func follows() throws {
            let shardlab = try Shardlab()
            let terminal = try Terminal(shardlab, "preview", "sample/shop", "--port", "0")
            try terminal.wait(for: "Press Ctrl-C to stop.")
            #expect(terminal.text.contains("Previewing labs/sample/shop.md at http://127.0.0.1:"))
            let pages = try #require(PageReader(greeting: terminal.text))
            let page = { (path: String) in (try? pages.get(path).text) ?? "" }
            func wait(for text: String, on path: String) throws {
                try eventually("\"\(text)\" on \(path)") { page(path).contains(text) }
            }
            try wait(for: "7 tests passed.", on: "/preview")
            #expect(page("/labs/preview/lab?from=1").contains("Insert one item."))

            try shardlab.write(Shardlab.lab.replacing("Insert one item.", with: "Put one in."), to: "new.txt")
            let (new, old) = (shardlab.folder.appending(path: "new.txt"), "labs/sample/shop.md")
            #expect(rename(new.path, shardlab.folder.appending(path: old).path) == 0)
            try wait(for: "Put one in.", on: "/labs/preview/lab?from=1")

            try shardlab.write(Shardlab.lab.replacing("```check", with: "```chck"), to: old)
            try wait(for: "Showing the last working version", on: "/preview")
            #expect(page("/preview").contains("line 25, column 4"))
            #expect(page("/labs/preview/lab?from=1").contains("Put one in."))

            try shardlab.write(Shardlab.lab.replacing("[{ _id: 1 }, { _id: 2 }]", with: "[{ _id: 1 }]"), to: old)
            try wait(for: "1 of 5 tests failed.", on: "/preview")
            #expect(page("/preview?play=wrong1").contains("fails no task. Expected it to fail &quot;An item&quot;."))
            terminal.type("\u{3}")
            #expect(try terminal.status() == 0)
        }

        @Test("Only a lab on disk can be previewed")
        func refusals() throws {
            let shardlab = try Shardlab()
            #expect(try shardlab("preview", "sample/none").status == 2)
            #expect(try shardlab("preview", "sample/shop", "--port", "99999").status == 2)
            try shardlab.folder.remove("labs")
            let result = try shardlab("preview", "scale-out/overview")
            #expect(result.error.contains("is a bundled lab and cannot be edited"))
            #expect(result.status == 2)
        }
    }
}
