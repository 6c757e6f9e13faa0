import Foundation
import Testing

extension CommandLineTests {
    @Suite("shardlab preview")
    struct PreviewTests {
        @Test("The page follows the lab's file, also through mistakes, and shows what the test finds")
        func follows() throws {
            let shardlab = try Shardlab()
            defer { shardlab.remove() }
            let terminal = try Terminal(shardlab, "preview", "sample/shop", "--port", "0")
            #expect(terminal.shows("Press Ctrl-C to stop."), "\(terminal.text)")
            #expect(terminal.text.contains("Previewing labs/sample/shop.md at http://127.0.0.1:"))
            let port = try #require(terminal.text.firstMatch(of: /127\.0\.0\.1:(\d+)/).flatMap { UInt16($0.1) })
            let page = { (path: String) in LocalPage.text(path, port: port) }
            #expect(Running.waits { page("/preview").contains("6 tests passed.") })
            #expect(page("/labs/preview/lab?from=1").contains("Insert one item."))

            try shardlab.write(Shardlab.lab.replacing("Insert one item.", with: "Put one in."), to: "new.txt")
            let (new, old) = (shardlab.folder.appending(path: "new.txt"), "labs/sample/shop.md")
            #expect(rename(new.path, shardlab.folder.appending(path: old).path) == 0)
            #expect(Running.waits { page("/labs/preview/lab?from=1").contains("Put one in.") })

            try shardlab.write(Shardlab.lab.replacing("```check", with: "```chck"), to: old)
            #expect(Running.waits { page("/preview").contains("Showing the last working version") })
            #expect(page("/preview").contains("line 25, column 4"))
            #expect(page("/labs/preview/lab?from=1").contains("Put one in."))

            try shardlab.write(Shardlab.lab.replacing("[{ _id: 1 }, { _id: 2 }]", with: "[{ _id: 1 }]"), to: old)
            #expect(Running.waits { page("/preview").contains("1 of 4 tests failed.") })
            #expect(page("/preview?play=wrong1").contains("fails no task. Expected it to fail &quot;An item&quot;."))
            terminal.type("\u{3}")
            #expect(terminal.status() == 0)
        }

        @Test("Only a lab on disk can be followed")
        func refusals() throws {
            let shardlab = try Shardlab()
            defer { shardlab.remove() }
            #expect(try shardlab("preview", "sample/none").status == 2)
            #expect(try shardlab("preview", "sample/shop", "--port", "99999").status == 2)
            try FileManager.default.removeItem(at: shardlab.folder.appending(path: "labs"))
            let result = try shardlab("preview", "scale-out/overview")
            #expect(result.error.contains("is a bundled lab and cannot be edited"))
            #expect(result.status == 2)
        }
    }
}

/// Gets pages from a server on this machine.
enum LocalPage {
    /// The answer with its headers; empty if there is none.
    static func text(_ path: String, port: UInt16) -> String {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        defer { close(descriptor) }
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = port.bigEndian
        address.sin_addr.s_addr = inet_addr("127.0.0.1")
        let isConnected = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { address in
                connect(descriptor, address, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
            }
        }
        guard isConnected else { return "" }
        let connection = FileHandle(fileDescriptor: descriptor, closeOnDealloc: false)
        let request = "GET \(path) HTTP/1.1\r\nHost: 127.0.0.1:\(port)\r\nConnection: close\r\n\r\n"
        try? connection.write(contentsOf: Data(request.utf8))
        return String(decoding: (try? connection.readToEnd()) ?? Data(), as: UTF8.self)
    }
}
