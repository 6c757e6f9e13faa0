package import LabFormat

extension Lab {
    /// The text of a lab with one step and no tasks, which stands in for a session without a lab.
    package static func freeSource(
        title: String, frontMatter: String, setup: String = "", step: String, text: String = ""
    ) -> String {
        """
        ---
        title: \(title)
        difficulty: beginner
        minutes: 1
        modes: [lab]
        \(frontMatter)
        ---

        \(setup)

        ## \(step)

        ```step
        minutes: 1
        points: 0
        ```

        \(text)
        """
    }
}
