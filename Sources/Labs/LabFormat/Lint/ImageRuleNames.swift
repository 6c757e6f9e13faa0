extension Rule {
    static let imageFile = Rule(
        "image-file", at: "the image",
        "An image that is missing, outside the folder, too large, damaged, or not PNG, JPEG or SVG.")
    static let imageDescription = Rule("image-description", at: "the image", "An image without a description.")
    static let svgContent = Rule(
        "svg-content", at: "the image", "An SVG with a script, an external reference or an unsupported element.",
        severity: .warning)

    static let imageRules = [imageFile, imageDescription, svgContent]
}
