/// The elements and attributes that an SVG may keep.
enum SVGVocabulary {
    static let namespace = "http://www.w3.org/2000/svg"

    /// SVG's own, then the HTML and MathML that diagram tools use for labels in `foreignObject`.
    static let elements = words(
        """
        svg g defs symbol use switch a view title desc style image foreignObject path rect circle ellipse line polyline
        polygon text tspan textPath marker pattern clipPath mask linearGradient radialGradient stop animate set mpath
        animateMotion animateTransform filter feBlend feColorMatrix feComponentTransfer feComposite feConvolveMatrix
        feDiffuseLighting feDisplacementMap feDistantLight feDropShadow feFlood feFuncA feFuncB feFuncG feFuncR
        feGaussianBlur feImage feMerge feMergeNode feMorphology feOffset fePointLight feSpecularLighting feSpotLight
        feTile feTurbulence
        body div span p br hr b i u s strike em strong small big sub sup code pre tt kbd mark del ins font center label
        blockquote h1 h2 h3 h4 h5 h6 ul ol li dl dt dd table caption colgroup col thead tbody tfoot tr th td img wbr
        math semantics mrow mi mn mo ms mtext mspace mfrac msqrt mroot mstyle msub msup msubsup munder mover munderover
        mtable mtr mtd mpadded mphantom
        """)

    /// Dropped without a warning, because browsers do not draw them anyway.
    static let invisibleElements = words("metadata font-face glyph missing-glyph hkern color-profile annotation")

    static let imageElements = words("image img feImage")

    /// Attributes whose value is a URL.
    static let references = words("href src srcset background base ping attributionsrc")

    private static func words(_ text: String) -> Set<String> {
        Set(text.split(whereSeparator: \.isWhitespace).map(String.init))
    }
}
