import Foundation

/// The user's default browser.
enum DesktopBrowser {
    /// Returns at once. Failures are ignored, because the caller also prints the URL.
    static func open(_ url: String) {
        // Without a desktop, xdg-open would start a text browser in the server's terminal.
        let environment: [String: String] = ProcessInfo.processInfo.environment
        guard ["DISPLAY", "WAYLAND_DISPLAY"].contains(where: { environment[$0]?.isEmpty == false }) else { return }
        let process = Process()
        process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
        // The browser must not inherit the signals that the server ignores, nor get its Ctrl-C.
        process.arguments = ["--default-signal", "setsid", "xdg-open", url]
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = FileHandle.nullDevice
        process.standardError = FileHandle.nullDevice
        try? process.run()
    }
}
