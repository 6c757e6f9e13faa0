import ArgumentParser
import LabDrivers
import SystemIO
import WireServer

/// The option `--driver-port`.
struct DriverPortOption: ParsableArguments {
    @Option(
        name: .customLong("driver-port"),
        help: ArgumentHelp(
            "Let MongoDB drivers on this machine connect to the lab on this port. Use 0 for any free port.",
            valueName: "port"))
    var number: Int?

    func validate() throws {
        if let number, !(0...65_535).contains(number) {
            throw ValidationError("--driver-port must be between 0 and 65535.")
        }
    }

    /// Nil without the option.
    func listen() throws -> DriverPort? {
        guard let number else { return nil }
        do throws(ListenError) {
            return try DriverPort(port: number)
        } catch {
            throw PlainError(error.message + (error.isPortInUse ? " Choose another --driver-port." : ""))
        }
    }
}
