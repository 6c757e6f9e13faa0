import BSON
import PlatformCore
import QueryLanguage
import SimKernel

extension ScalerHost {
    func scalerIndex(_ arguments: Arguments) throws(CommandError) -> Int {
        try elastic.scaling.index(named: try arguments.string(0, "the scaler's name"))
    }

    mutating func createScaler(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let name = try arguments.string(0, "the scaler's name")
        let options = try arguments.options(1, refusesUnknown: false)
        guard name.utf8.count <= ScalerRegistry.nameLimitBytes else {
            throw .badValue("scaler.create: a name must not be longer than \(ScalerRegistry.nameLimitBytes) bytes.")
        }
        guard !elastic.scaling.scalers.contains(where: { $0.name == name }) else {
            throw .illegalOperation(
                "Scaler \(name) already exists. Choose another name, or change it with scaler.configure.")
        }
        guard elastic.scaling.scalers.count < ScalerRegistry.limit else {
            throw .badValue("A sandbox can have at most \(ScalerRegistry.limit) scalers.")
        }
        let target = try ScalingTarget(try options.required("target"))
        try checkTarget(target)
        if let other = elastic.scaling.scalers.first(where: { $0.target == target }) {
            throw .illegalOperation(
                "\(target.text) is already scaled by \(other.name). A target can have only one scaler.")
        }
        let reader = ScalerOptions(options: options)
        let policy = try reader.policy(keeping: nil)
        try checkResources(of: policy, target)
        let scaler = Scaler(
            id: elastic.scaling.created + 1, name: name, target: target, policy: policy,
            bounds: try reader.bounds(for: policy, keeping: nil))
        elastic.scaling.created += 1
        elastic.scaling.scalers.append(scaler)
        elastic.restartHistory(of: target)
        elastic.scheduleEvaluation(elastic.scaling.scalers.count - 1)
        return .document(status(of: scaler))
    }

    /// Rejects resource requests on the scaler if the service already has its own.
    private func checkResources(of policy: ScalingPolicy, _ target: ScalingTarget) throws(CommandError) {
        guard policy.specifiesResources, case .service(let name) = target else { return }
        guard try !hasResources(service: name) else {
            throw .badValue(
                "Service \(name) has its own requests and limits. Remove them from the scaler, or change them with traffic.resize."
            )
        }
    }

    /// Omitted options keep their values. Switching the policy discards all settings of the old one.
    mutating func configureScaler(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let index = try scalerIndex(arguments)
        var scaler = elastic.scaling.scalers[index]
        let options = try arguments.options(1, refusesUnknown: false)
        if let target = try options.string("target"), target != scaler.target.text {
            throw .illegalOperation("\(scaler.name) scales \(scaler.target.text). Create another scaler for \(target).")
        }
        let reader = ScalerOptions(options: options)
        let policy = try reader.policy(keeping: scaler.policy)
        try checkResources(of: policy, scaler.target)
        let sameKind = policy.name == scaler.policy.name
        scaler.bounds = try reader.bounds(for: policy, keeping: sameKind ? scaler.bounds : nil)
        scaler.policy = policy
        scaler.incarnation += 1
        if !sameKind { elastic.restartHistory(of: scaler.target) }
        elastic.scaling.scalers[index] = scaler
        elastic.scheduleEvaluation(index)
        return .document(status(of: scaler))
    }

    /// `scaler.scale(name, count)`: the count of a MANUAL policy.
    mutating func scaleManually(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let index = try scalerIndex(arguments)
        let scaler = elastic.scaling.scalers[index]
        guard case .manual = scaler.policy else {
            throw .illegalOperation(
                "\(scaler.name) is \(scaler.policy.name): it would undo a manual change. Configure it as MANUAL first."
            )
        }
        guard let count = arguments.value(1)?.int64 else {
            throw .badValue("scaler.scale needs a whole number of instances.")
        }
        guard count >= Int64(scaler.bounds.minimum), count <= Int64(scaler.bounds.maximum) else {
            throw .badValue(
                "scaler.scale: \(count) is not from \(scaler.bounds.minimum) to \(scaler.bounds.maximum), the bounds of \(scaler.name)."
            )
        }
        elastic.scaling.scalers[index].policy = .manual(count: Int(count))
        return .document(status(of: elastic.scaling.scalers[index]))
    }

    mutating func configureProvider(_ arguments: Arguments) throws(CommandError) -> BSONDocument {
        let options = try arguments.options(0)
        var provider = elastic.scaling.provider
        if options.document["available"] == .null {
            provider.available = nil
        } else if let count = try options.integer("available") {
            provider.available = Int(count)
        }
        if let span = try options.span("startTime") { provider.startTime = max(1, span) }
        provider.shape.cpus = Int(try options.integer("cpus") ?? Int64(provider.shape.cpus))
        provider.shape.memoryGB = try options.integer("memoryGB") ?? provider.shape.memoryGB
        provider.shape.diskGB = try options.integer("diskGB") ?? provider.shape.diskGB
        elastic.scaling.provider = provider
        return [
            "available": provider.available.map { .number($0) } ?? .null,
            "startSeconds": .double(provider.startTime.inSeconds), "cpus": .number(provider.shape.cpus),
            "memoryGB": .number(provider.shape.memoryGB), "diskGB": .number(provider.shape.diskGB),
            "starting": .number(provider.launches.count),
        ]
    }

    mutating func suspendScaler(_ call: Arguments, _ suspends: Bool) throws(CommandError) -> BSONValue {
        let index = try scalerIndex(call)
        guard elastic.scaling.scalers[index].isSuspended != suspends else {
            throw .illegalOperation(
                "Scaler \(elastic.scaling.scalers[index].name) is \(suspends ? "suspended already" : "not suspended").")
        }
        elastic.scaling.scalers[index].isSuspended = suspends
        return .document(status(of: elastic.scaling.scalers[index]))
    }

    func status(of scaler: Scaler) -> BSONDocument {
        let observed = scalingMetrics(of: scaler.target)
        return [
            "scaler": .string(scaler.name), "target": .string(scaler.target.text),
            "policy": .string(scaler.policy.name), "min": .number(scaler.bounds.minimum),
            "max": .number(scaler.bounds.maximum), "intervalSeconds": .double(scaler.bounds.interval.inSeconds),
            "cooldownUpSeconds": .double(scaler.bounds.cooldownUp.inSeconds),
            "cooldownDownSeconds": .double(scaler.bounds.cooldownDown.inSeconds),
            "size": observed.map { .number($0.size) } ?? .null,
            "ready": observed.map { .number($0.instances.reduce(0) { $0 + ($1.isReady ? 1 : 0) }) } ?? .null,
            "suspended": .bool(scaler.isSuspended), "underWay": .bool(scaler.activity != nil),
            "failures": .number(scaler.failures), "evaluations": .number(scaler.evaluations),
            "actions": .number(scaler.actionHistory.count),
            "last": scaler.recent.last.map { .document($0.document) } ?? .null,
            "violations": .array(scaler.violations.map { .string($0) }), "settings": scaler.policy.settings,
        ]
    }
}
