import LabFormat

/// The structure of image files, without valid pixels or checksums.
enum SampleImages {
    static func png(width: Int = 640, height: Int = 480, exif: [UInt8]? = nil) -> [UInt8] {
        var bytes: [UInt8] = [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A]
        bytes += chunk("IHDR", number(width, 4) + number(height, 4) + [8, 6, 0, 0, 0])
        if let exif { bytes += chunk("eXIf", exif) }
        return bytes + chunk("IDAT", [1, 2, 3]) + chunk("IEND", [])
    }

    /// 640 x 480, with the end marker of a thumbnail in its metadata.
    static func jpeg(frame: UInt8 = 0xC0, exif: [UInt8] = exif(orientation: 1)) -> [UInt8] {
        var bytes: [UInt8] = [0xFF, 0xD8]
        bytes += segment(0xE1, Array("Exif\0\0".utf8) + exif + [0xFF, 0xD9])
        bytes += segment(frame, [8] + number(480, 2) + number(640, 2) + [1, 1, 0x11, 0])
        bytes += segment(0xDA, [1, 1, 0, 0, 63, 0])
        return bytes + [7, 0xFF, 0, 7, 0xFF, 0xD0, 7, 0xFF, 0xFF, 0xD9]
    }

    static func exif(orientation: Int, isLittleEndian: Bool = false) -> [UInt8] {
        let fields: [(value: Int, bytes: Int)] = [
            (42, 2), (8, 4), (2, 2), (0x0100, 2), (4, 2), (1, 4), (640, 4), (0x0112, 2), (3, 2), (1, 4),
            (orientation, 2), (0, 2),
        ]
        let encoded: [[UInt8]] = fields.map { number($0.value, $0.bytes) }
        return Array((isLittleEndian ? "II" : "MM").utf8) + encoded.flatMap { isLittleEndian ? $0.reversed() : $0 }
    }

    static let namespaces = #"xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink""#

    static func svg(_ content: String = "", size: String = #"viewBox="0 0 40 20""#, prolog: String = "") -> [UInt8] {
        Array("\(prolog)<svg \(namespaces) \(size)>\(content)</svg>".utf8)
    }

    private static func number(_ value: Int, _ bytes: Int) -> [UInt8] {
        (0..<bytes).reversed().map { UInt8(truncatingIfNeeded: value >> (8 * $0)) }
    }

    private static func chunk(_ type: String, _ data: [UInt8]) -> [UInt8] {
        number(data.count, 4) + Array(type.utf8) + data + number(0, 4)
    }

    private static func segment(_ marker: UInt8, _ data: [UInt8]) -> [UInt8] {
        [0xFF, marker] + number(data.count + 2, 2) + data
    }

    /// The files that the examples in the docs name.
    static let examples: [String: [UInt8]] = [
        "images/drain.svg": svg(), "images/dashboard.png": png(), "images/balancer.gif": Array("GIF89a".utf8),
        "images/chart.svg": svg("\n<script>draw()</script>"),
    ]
}

extension LabFiles {
    static let exampleImages = LabFiles(SampleImages.examples)

    init(_ files: [String: [UInt8]]) {
        self.init(paths: files.keys.sorted()) { files[$0] }
    }
}
