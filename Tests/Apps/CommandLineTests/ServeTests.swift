import Foundation
import GRDB
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("The server: shardlab serve")
    struct ServeTests {
        private static let shop = "/labs/sample/shop"

        private func start(_ shardlab: Shardlab, _ more: String...) throws -> (TestProcess, PageReader) {
            let running = try shardlab.start(["serve", "--port", "0"] + more)
            let greeting = try running.greeting()
            return (running, try #require(PageReader(greeting: greeting)))
        }

        private func remember(_ name: String, _ shardlab: Shardlab) throws {
            _ = try shardlab("run", "sample/shop", "--learner", name, "--script", "-")
            let file = shardlab.folder.appending(path: "data/shardlab/progress.sqlite")
            try DatabaseQueue(path: file.path).write {
                try $0.execute(sql: "INSERT OR REPLACE INTO setting VALUES ('learner', ?)", arguments: [name])
            }
        }

        @Test("After SIGTERM, a running input is answered, and idle connections do not delay the exit")
        func ends() throws {
            let shardlab = try Shardlab()
            try remember("ann", shardlab)
            let (running, pages) = try start(shardlab)
            let idle = try LoopbackConnection(port: pages.port)
            let half = try LoopbackConnection(port: pages.port)
            half.write("GET / HTTP/1.1\r\nHo")
            let input = "var n = 0; for (let i = 0; i < 100000; i++) n++; n"
            let send = { (version: Int) in
                Background { try pages.type(input, on: "sample/shop", after: "\(version)") }
            }
            var version = 0
            var answers = send(version)
            try eventually("the input to run") {
                // On a busy machine, the input can finish between two polls.
                if answers.isDone {
                    version += 1
                    answers = send(version)
                }
                return (try? pages.get(Self.shop).text.contains("Running: ")) == true
            }
            running.terminate()
            let answer = try answers.value()
            #expect(answer.status == 200)
            #expect(answer.text.contains("100000"))
            let result = try running.wait()
            #expect(result.status == 0)
            #expect(result.output.hasSuffix("Server stopped.\n"))
            #expect(result.error == "")
            #expect(try idle.read() == "")
        }

        @Test("A terminal and a page continue the same work, one at a time")
        func terminal() throws {
            let shardlab = try Shardlab()
            try remember("ann", shardlab)
            let (running, pages) = try start(shardlab)
            #expect(try pages.type("let a = 'of the page'", on: "sample/shop", after: "0").status == 200)
            let terminal = try shardlab.start(["run", "sample/shop", "--learner", "ann", "--script", "-"])
            terminal.type("let b = 'of the terminal'\n")
            try eventually("the echo of the input") { terminal.output.contains("let b = ") }
            for answer in [try pages.get(Self.shop), try pages.type("a", on: "sample/shop", after: "1")] {
                #expect(answer.status == 409)
                #expect(answer.text.contains("sample/shop is open in a terminal (process "))
            }
            #expect(try terminal.finish().status == 0)
            let old = try pages.type("a", on: "sample/shop", after: "1")
            #expect(old.status == 409)
            #expect(old.version == "2")
            let both = try pages.type("a + ' and ' + b", on: "sample/shop", after: "2")
            #expect(both.text.contains("of the page and of the terminal"))
            // The page follows when the lab is begun again at the terminal, too.
            _ = try shardlab("run", "sample/shop", "--learner", "ann", "--script", "-", "--again")
            #expect(try pages.get(Self.shop).text.contains("of the terminal") == false)
            running.terminate()
            #expect(try running.wait().status == 0)
        }

        @Test("With --name alone, visitors do not become the user of this machine")
        func named() throws {
            let shardlab = try Shardlab()
            try remember("ann", shardlab)
            let (running, pages) = try start(shardlab, "--name", "labs.example.org")
            #expect(try pages.get(Self.shop).status == 401)
            running.terminate()
            #expect(try running.wait().status == 0)
        }

        @Test("learners link uses the public URL, and a server whose data folder has gone does not end with success")
        func publicURL() throws {
            let shardlab = try Shardlab()
            #expect(try shardlab("serve", "--public-url", "example.org").status == 2)
            #expect(try shardlab("serve", "--name", "https://example.org/").error.contains("--public-url"))
            let (running, pages) = try start(shardlab, "--public-url", "https://example.org/labs")
            #expect(try pages.get("/labs/health").status == 200)
            #expect(try shardlab("learners", "link", "--instructor").output.hasPrefix("https://example.org/labs/me/"))
            try shardlab.folder.remove("data/shardlab")
            #expect(try pages.get("/labs/health").status == 503)
            running.terminate()
            let result = try running.wait()
            #expect(result.status == 2 && result.error.contains("progress.sqlite was moved or deleted"))
        }

        @Test("A port in use is an error if it was specified; the default port falls back to a free one")
        func portInUse() throws {
            let shardlab = try Shardlab()
            let (first, pages) = try start(shardlab)
            let second = try shardlab("serve", "--port", "\(pages.port)")
            #expect(second.status == 2)
            #expect(
                second.error
                    == "shardlab: Port \(pages.port) is already in use. Choose another with --port, or use --port 0 for any free port.\n"
            )
            // It does not matter whether this server or another process has the port.
            let usual = try shardlab.start(["serve", "--port", "8137"])
            defer { usual.terminate() }
            try usual.greeting()
            let third = try shardlab.start(["serve"])
            let greeting = try third.greeting()
            #expect(try #require(PageReader(greeting: greeting)).get("/").status == 200)
            #expect(!greeting.contains(":8137/"))
            for server in [first, third] {
                server.terminate()
                #expect(try server.wait().status == 0)
            }
        }

        @Test("Refuses an address that this machine does not have")
        func notAllowed() throws {
            let shardlab = try Shardlab()
            let address = try shardlab("serve", "--host", "203.0.113.7")
            #expect(address.status == 2)
            #expect(
                address.error
                    == "shardlab: Cannot listen on 203.0.113.7: it is not an address of this machine. Use --host 0.0.0.0 for all addresses.\n"
            )
        }

        @Test(
            "Refuses a port that needs privileges", .requires("setpriv"),
            .enabled("Only root can drop the capability, and some systems let anyone use port 81.") {
                let first = try URL(filePath: "/proc/sys/net/ipv4").read("ip_unprivileged_port_start")
                let probe = try TestProcess.run(["setpriv", "--bounding-set", "-net_bind_service", "true"])
                return probe.status == 0 && Int(first.dropLast()) ?? 0 > 81
            })
        func privilegedPort() throws {
            let shardlab = try Shardlab()
            let port = try run("exec setpriv --bounding-set -net_bind_service \"$0\" serve --port 81", in: shardlab)
            #expect(port.status == 2)
            #expect(port.error == "shardlab: Permission denied for port 81. Choose a port above 1023 with --port.\n")
        }

        @Test("Refuses a data folder that is read-only or on a full disk", .requires("unshare"), .needsMounts)
        func dataFolder() throws {
            let shardlab = try Shardlab()
            _ = try shardlab("run", "sample/shop", "--script", "-", "--data-dir", "old")
            for (command, message) in [
                (
                    "mount --bind old old; mount -o remount,ro,bind old",
                    "old/progress.sqlite (attempt to write a readonly database)"
                ),
                (
                    "mount -t tmpfs -o size=4m tmpfs full; cp old/progress.sqlite full; dd if=/dev/zero of=full/x 2>&-; mount --bind full old",
                    "old/progress.sqlite (database or disk is full)"
                ),
                (
                    "mount -t tmpfs -o size=8k tmpfs full; dd if=/dev/zero of=full/x 2>&-; mount --bind full old",
                    "old/progress.sqlite ("
                ),
            ] {
                try shardlab.folder.makeFolder("full")
                let result = try run(
                    "exec unshare -m sh -c '(\(command)) || exit 99; exec \"$0\" serve --port 0 --data-dir old' \"$0\"",
                    in: shardlab)
                #expect(result.status == 2)
                #expect(result.error.contains(message), "\(result.error)")
            }
        }

        @Test("Refuses a data folder of a newer version")
        func newerDataFolder() throws {
            let shardlab = try Shardlab()
            _ = try shardlab("run", "sample/shop", "--script", "-", "--data-dir", "old")
            let file = shardlab.folder.appending(path: "old/progress.sqlite")
            try DatabaseQueue(path: file.path).write {
                try $0.execute(sql: "INSERT INTO grdb_migrations VALUES ('of a later version')")
            }
            let newer = try shardlab("serve", "--port", "0", "--data-dir", "old")
            #expect(newer.status == 2)
            #expect(
                newer.error.hasSuffix(
                    "was written by a newer version of shardlab. Use that version, or another --data-dir.\n"))
        }

        /// Runs a shell script that is expected to fail; a server that starts anyway is stopped.
        private func run(_ script: String, in shardlab: Shardlab) throws -> Shardlab.Result {
            let running = try shardlab.startShell(script)
            try running.greeting()
            running.terminate()
            return try running.finish()
        }
    }
}
