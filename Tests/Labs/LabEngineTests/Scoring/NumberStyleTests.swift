import Foundation
import Testing

@testable import LabEngine

struct NumberStyleTests {
    @Test("The decimal separators are those of Foundation's locales")
    func separators() {
        let tags = """
            af az be bg bn bs ca cs cy da de de-AT de-CH el en en-GB en-IN es es-AR es-MX es-419 et eu fa fi fil fr fr-CA \
            ga gl he hi hr hu hy id is it it-CH ja ka kk ko lt lv mk ms mt nb nl pl pt pt-BR ro ru sk sl sq sr sr-Latn sv \
            sw ta th tr uk ur uz vi zh zh-Hant
            """
        for tag in tags.split(separator: " ").map(String.init) {
            let separator = String(NumberStyle(language: tag).decimalSeparator)
            #expect(separator == Locale(identifier: tag).decimalSeparator, "\(tag)")
        }
    }
}
