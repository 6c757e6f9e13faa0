import Foundation

/// Catches SIGINT and SIGTERM as soon as it is created.
package struct TerminationSignals {
    private let received = DispatchSemaphore(value: 0)
    private let sources: [any DispatchSourceSignal]

    package init() {
        sources = [SIGINT, SIGTERM].map { [received] (number: Int32) in
            let source: any DispatchSourceSignal = DispatchSource.makeSignalSource(signal: number, queue: .global())
            let isRegistered = DispatchSemaphore(value: 0)
            source.setEventHandler { received.signal() }
            source.setRegistrationHandler { isRegistered.signal() }
            source.activate()
            isRegistered.wait()
            return source
        }
    }

    package func wait() { withExtendedLifetime(sources) { received.wait() } }
}
