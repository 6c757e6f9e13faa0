import Foundation
import SystemIO

extension ChildProcess {
    /// Runs a program, by default this one, until it exits.
    static func run(_ arguments: [String], executable: String = "/proc/self/exe") throws
        -> (output: String, ending: Ending)
    {
        let process = try ChildProcess(.task, executable: executable, arguments: arguments)
        let data = try? FileHandle(fileDescriptor: process.socket, closeOnDealloc: true).readToEnd()
        return (String(decoding: data ?? Data(), as: UTF8.self), process.reap())
    }
}
