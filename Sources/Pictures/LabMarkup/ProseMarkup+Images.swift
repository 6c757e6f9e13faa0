import LabFormat
import LabViews

extension ProseMarkup {
    /// A narrower image fits into every column, so it needs no link to its full size.
    private static let maxIconWidth = 200

    /// images.css has the styles. `width` is the one that the author asks for.
    func picture(_ description: [ProseText], destination: String, width: Int?) -> Markup {
        ids.lookups += 1
        let text = description.plainText
        guard let (address, info) = image(destination) else {
            return "<span class=\"image-missing\"><span\(english)>Image\(if: !text.isEmpty, ":")</span> \(text)</span>"
        }
        // With both attributes, browsers reserve the space before the image has loaded.
        let shownWidth = width.map { min(max($0, 1), 10_000) } ?? info.width
        let shownHeight = max((info.height * shownWidth + info.width / 2) / info.width, 1)
        let element: Markup = """
            <img class="image\(if: !info.hasDarkStyles, " light")" src="\(address)" alt="\(text)" \
            width="\(shownWidth)" height="\(shownHeight)"\(if: !isStatic, " loading=\"lazy\"")>
            """
        // Browsers refuse to open a data URL.
        guard allowsLinks, info.width > Self.maxIconWidth, !address.hasPrefix("data:") else { return element }
        return """
            <a class="image-link" href="\(address)" target="_blank" title="Open at full size" \
            data-size="\(info.width) \(info.height)">\(element)</a>
            """
    }
}
