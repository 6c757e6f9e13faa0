import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("At a terminal") struct TerminalTests {
        private func withTerminal(columns: UInt16 = 80, _ body: (Terminal) throws -> Void) throws {
            let shardlab = try Shardlab()
            let terminal = try Terminal(shardlab, "run", "sample/shop", "--learner", "ann", columns: columns)
            try terminal.wait(for: "shop> ")
            try body(terminal)
            terminal.type("\u{3}")
            try terminal.wait(for: "^C")
            terminal.type("exit\r")
            #expect(try terminal.status() == 0)
            try terminal.wait(for: "Resume with: shardlab run sample/shop")
        }

        @Test("An input of several lines comes back from history with its line ends")
        func history() throws {
            try withTerminal { terminal in
                for line in ["if (true) {", "const q = 40 // a note", "print(q + 2)", "}"] {
                    terminal.type(line + "\r")
                }
                try terminal.wait(for: "\n42\n")
                terminal.type("\u{1B}[A\r")
                try terminal.wait(for: "\n42\n", times: 2)
            }
        }

        @Test("A pasted chain of lines that begin with dots is one input")
        func paste() throws {
            try withTerminal { terminal in
                terminal.type("db.items\r  .find({ a: 1 })\r  .toArray().length + 41\r")
                try terminal.wait(for: "\n41\n")
            }
        }

        @Test("A pasted tab is text, and a typed one completes")
        func tabs() throws {
            try withTerminal { terminal in
                terminal.type("const\tword = JSON.stringify('al\tx'); word\r")
                try terminal.wait(for: "\n\"al\\tx\"\n")
                terminal.type("\u{1B}[200~JSON.stringify('al\t\u{1B}[201~')\r")
                try terminal.wait(for: "\n\"al\\t\"\n")
                terminal.type("db.items.countDoc\t")
                try terminal.wait(for: "db.items.countDocuments")
            }
        }

        @Test("Ctrl moves and deletes by words, and unbound keys type nothing")
        func keys() throws {
            try withTerminal { terminal in
                let (left, right, delete, pageUp) = ("\u{1B}[1;5D", "\u{1B}[1;5C", "\u{1B}[3;5~", "\u{1B}[5~")
                terminal.type("'one.twö.three'\(left)\(left)<\(right)>\(delete)\(pageUp)\r")
                try terminal.wait(for: "\none.<twö>\n")
            }
        }

        @Test("History belongs to one learner, and is deleted with the learner")
        func privateHistory() throws {
            let shardlab = try Shardlab()
            func screen(of learner: String, typing keys: String) throws -> String {
                let terminal = try Terminal(shardlab, "run", "sample/shop", "--learner", learner)
                try terminal.wait(for: "shop> ")
                terminal.type("\(keys)\r\u{4}")
                try terminal.wait(for: "You are in step 1")
                #expect(try terminal.status() == 0)
                return terminal.text
            }
            let up = "\u{1B}[A"
            _ = try screen(of: "Ada", typing: "'secret'")
            #expect(try screen(of: "Ada", typing: up).contains("secret"))
            #expect(try !screen(of: "Bo", typing: up).contains("secret"))
            try shardlab.write("_HiStOrY_V2_\n'secret'\n", to: "data/shardlab/history")
            #expect(try shardlab("learners", "delete", "Ada").status == 0)
            #expect(!FileManager.default.fileExists(atPath: shardlab.folder.path + "/data/shardlab/history"))
            #expect(try !screen(of: "Ada", typing: up).contains("secret"))
        }

        @Test("An incomplete input says how to cancel it, and does not swallow :quit")
        func open() throws {
            try withTerminal { terminal in
                terminal.type("[40 + 2,\r")
                try terminal.wait(for: "... ")
                terminal.type(":quit\r")
                try terminal.wait(for: "The input is incomplete. Press Ctrl-C to discard it.")
                terminal.type("1]\r")
                try terminal.wait(for: "[ 42, 1 ]")
            }
        }

        @Test("Control-C stops a command, and what it did is undone")
        func stop() throws {
            try withTerminal { terminal in
                // Simulating traffic takes several times as long as an endless loop to reach the step limit.
                terminal.type(
                    "db.items.insertOne({ _id: 1 }); traffic.service('web', { servers: 10, time: '5ms' }); "
                        + "traffic.start('users', { to: 'web', rate: 1000 }); wait('7d')\r")
                try terminal.wait(for: "working, ")
                terminal.type("\u{3}")
                try terminal.wait(for: "Interrupted. Nothing was changed.")
                terminal.type("db.items.countDocuments() + 40\r")
                try terminal.wait(for: "\n40\n")
            }
        }

        @Test("After :1, history has the command that it ran")
        func shownCommands() throws {
            try withTerminal { terminal in
                terminal.type(":fill 1 41\r:1\r")
                try terminal.wait(for: "insertedId: 41")
                terminal.type("\u{1B}[A")
                try terminal.wait(for: "shop> db.items.insertOne({ _id: 41 })")
            }
        }

        @Test("A step comes as cards unless it is plain, and giving up shows its solution")
        func cards() throws {
            let shardlab = try Shardlab()
            let lab = SampleLab.shop.replacing("## Fill it", with: "Welcome.\n\n## Fill it")
            try shardlab.write(lab, to: "labs/sample/cards.md")
            let terminal = try Terminal(shardlab, "run", "sample/cards", "--learner", "ann")
            try terminal.wait(for: "Enter to continue")
            #expect(terminal.text.ranges(of: "Welcome.").count == 1 && !terminal.text.contains("insertOne"))
            terminal.type("\r")
            try terminal.wait(for: "insertOne")
            terminal.type(":give-up yes\r")
            try terminal.wait(for: "Solution:")
            let plain = try Terminal(shardlab, "run", "sample/cards", "--learner", "bo", "--plain")
            try plain.wait(for: "insertOne")
        }

        @Test("The next card waits until a reply that fills the window has been read")
        func longReply() throws {
            let shardlab = try Shardlab()
            let first = "```shell\nprint('row\\n'.repeat(34))\n```\nSecond card.\n```shell\n"
            try shardlab.write(
                SampleLab.shop.replacing("```shell\n", with: first, maxReplacements: 1), to: "labs/sample/long.md")
            let terminal = try Terminal(shardlab, "run", "sample/long", "--learner", "ann")
            try terminal.wait(for: "shop> ")
            terminal.type(":1\r")
            try terminal.wait(for: "Enter to continue")
            #expect(!terminal.text.contains("Second card."))
            terminal.type("\r")
            try terminal.wait(for: "Second card.")
        }

        @Test("A narrow window breaks lines between words")
        func narrow() throws {
            try withTerminal(columns: 30) { terminal in
                terminal.type(":help\rhelp(\"sh.addShard\")\rdb.nobody.findAnything()\r:nonsense\r")
                try terminal.wait(for: "Unknown command \":nonsense\"")
                let rows = terminal.text.split(separator: "\n").filter {
                    !$0.contains("> ") && !$0.contains("shardlab ")
                }
                #expect(rows.allSatisfy { $0.count <= 30 || !$0.drop { $0 == " " }.contains(" ") }, "\(terminal.text)")
            }
        }

        @Test("Text follows the width of the window")
        func width() throws {
            try withTerminal(columns: 40) { terminal in
                terminal.type("'a line that")
                try terminal.wait(for: "'a line that")
                terminal.resize(columns: 120)
                terminal.type(" is longer than forty columns'\r")
                try terminal.wait(for: "\na line that is longer than forty columns\n")
                terminal.type(":replication\r")
                try terminal.wait(for: "0 s  shard-01-a")
            }
        }
    }
}
