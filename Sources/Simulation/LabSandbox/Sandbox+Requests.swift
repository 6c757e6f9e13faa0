import CloudPlatform
import SimKernel
package import TrafficModel

extension Sandbox {
    private static let forecastStarts: Micros = .seconds(3 as Int64)
    private static let maxForecastSeconds = 30
    private static let maxForecastWork = 300_000

    /// Starts to trace requests, which changes no result.
    package mutating func traceRequests(with trace: RequestTrace = RequestTrace()) {
        platform.traceRequests(with: trace)
    }

    /// A copy that has traced the requests of the next seconds to their end, as they go if nothing is changed. A
    /// sandbox that has a trace already stays as it is.
    package var tracingNextRequests: Sandbox {
        guard platform.requestTraces.isEmpty else { return self }
        var copy = self
        copy.traceRequests(with: RequestTrace(until: now + Self.forecastStarts))
        let meter = WorkMeter(limit: Self.maxForecastWork)
        meter.measure {
            for _ in 0..<Self.maxForecastSeconds where !meter.isExhausted {
                copy.advance(to: copy.now + .seconds(1 as Int64))
                let isOpen = copy.platform.requestTraces.contains(where: \.hasOpenRequests)
                if !isOpen, copy.now >= now + Self.forecastStarts { break }
            }
        }
        return copy
    }
}
