import BSON
import LabEngine
import LabSandbox
import LabShell
import LabViews
import Scenes
import SystemIO

/// `:explain db.orders.find({ ... })`: the plan of a read as a tree.
struct ExplainPage {
    let session: Session
    let surface: Surface

    func lines(_ expression: String) -> Result<[String], PlainError> {
        picture(expression).map { PlanText.lines($0, on: surface) }
    }

    func drawing(_ expression: String) -> Result<String, PlainError> {
        picture(expression).map { $0.rendered(title: "Plan of \(expression)").file }
    }

    /// Runs on copies, so that a view changes nothing.
    private func picture(_ expression: String) -> Result<PlanPicture, PlainError> {
        guard !expression.isEmpty else {
            return .failure(
                PlainError(":explain needs a query, for example :explain db.orders.find({ status: \"new\" })."))
        }
        let asks = expression.contains(".explain(")
        let source = asks ? expression : "(\(expression)).explain(\"executionStats\")"
        var shell = session.state.shell
        var sandbox = session.state.sandbox
        let result = shell.run(source, on: &sandbox)
        if let error = result.error { return .failure(PlainError(error.text)) }
        guard let reply = result.value?.document, let plan = PlanPicture(explain: reply) else {
            return .failure(
                PlainError(
                    "\"\(expression)\" has no query plan. Use a find or a call of .explain(), such as "
                        + ":explain db.orders.explain().aggregate([])."))
        }
        return .success(plan)
    }
}
