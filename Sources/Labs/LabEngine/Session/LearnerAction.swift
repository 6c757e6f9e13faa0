import BSON
package import SimKernel

/// A command with which the learner has changed the sandbox.
package struct LearnerAction: Sendable, Hashable {
    static let maxCount: Int = 200

    /// When it began.
    package let time: Micros
    let end: Micros
    /// The number of its step, from 1.
    package let step: Int
    /// As it was typed, or as a card, a control or the scene wrote it.
    package let text: String

    /// Its entry in the list `actions`, which the `rows` of a table and the `value` of a goal can read.
    var value: BSONValue {
        .document([
            "time": .date(VirtualDate.ms(time)), "end": .date(VirtualDate.ms(end)), "step": .int32(Int32(step)),
            "command": .string(text),
        ])
    }
}

extension Session {
    /// The latest actions that have not been undone, oldest first. Setups and checks leave none.
    package var actions: [LearnerAction] { state.historyBox.value.actions }

    mutating func noteAction(_ text: String, at time: Micros) {
        let action = LearnerAction(time: time, end: state.now, step: stepNumber, text: text)
        state.historyBox.value.actions = actions.suffix(LearnerAction.maxCount - 1) + [action]
    }
}
