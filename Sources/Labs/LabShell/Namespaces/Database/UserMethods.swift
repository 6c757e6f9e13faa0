import BSON
import ShardCluster
import Signatures

/// The last argument of methods that change users and roles.
private let writeConcern = Parameter.document("writeConcern").optional

/// A method that sends `{command: first argument, field: second argument}` to the database.
private func change(
    _ name: String, _ command: String, _ parameters: [Parameter], _ field: String?, _ summary: String,
    example: String
) -> Method {
    Method(name, parameters + [writeConcern], .writes, summary, example: example) { machine, call in
        var body: [(String, BSONValue)] = [(command, parameters.isEmpty ? 1 : .string(machine.string(call[0])))]
        if let field { body.append((field, try machine.bson(of: call[1], at: call.span))) }
        body += try machine.writeConcern(call[parameters.count], call)
        return try machine.reply(body, on: machine.receiverDatabase(call), call)
    }
}

/// A method that takes the user or role name from the `subject` field of its argument, as in db.createUser({user:
/// ...}).
private func creationMethod(_ name: String, subject: String, _ summary: String, example: String) -> Method {
    Method(name, [.document(subject), writeConcern], .writes, summary, example: example) { machine, call in
        let given = try machine.bsonDocument(call[0], at: call.span)
        guard let named = given[subject] else {
            throw Interruption.error(
                ShellError("MongoshInvalidInputError", "Missing required property: \"\(subject)\"", at: call.span))
        }
        var body: [(String, BSONValue)] = [(name, named)]
        for (key, value) in given where key != subject { body.append((key, value)) }
        body += try machine.writeConcern(call[1], call)
        return try machine.reply(body, on: machine.receiverDatabase(call), call)
    }
}

/// A method that sends the fields of its second argument as changes, as in db.updateUser("ada", {pwd: ...}).
private func updating(_ name: String, _ summary: String, example: String) -> Method {
    Method(name, [.string("name"), .document("changes"), writeConcern], .writes, summary, example: example) {
        machine, call in
        var body: [(String, BSONValue)] = [(name, .string(machine.string(call[0])))]
        for (key, value) in try machine.bsonDocument(call[1], at: call.span) { body.append((key, value)) }
        body += try machine.writeConcern(call[2], call)
        return try machine.reply(body, on: machine.receiverDatabase(call), call)
    }
}

let userMethods: [Method] = [
    creationMethod(
        "createUser", subject: "user", "Adds a user with a password and roles.",
        example: "db.createUser({ user: \"ada\", pwd: \"secret\", roles: [\"readWrite\"] })"),
    updating("updateUser", "Changes a user.", example: "db.updateUser(\"ada\", { roles: [\"read\"] })"),
    change(
        "changeUserPassword", "updateUser", [.string("name"), .string("password")], "pwd",
        "Changes a user's password.",
        example: "db.changeUserPassword(\"ada\", \"better\")"),
    change("dropUser", "dropUser", [.string("name")], nil, "Removes a user.", example: "db.dropUser(\"ada\")"),
    change(
        "dropAllUsers", "dropAllUsersFromDatabase", [], nil, "Removes all users of the database.",
        example: "db.dropAllUsers()"),
    change(
        "grantRolesToUser", "grantRolesToUser", [.string("name"), .array("roles")], "roles", "Grants roles to a user.",
        example: "db.grantRolesToUser(\"ada\", [\"dbAdmin\"])"),
    change(
        "revokeRolesFromUser", "revokeRolesFromUser", [.string("name"), .array("roles")], "roles",
        "Revokes roles from a user.", example: "db.revokeRolesFromUser(\"ada\", [\"dbAdmin\"])"),
    Method(
        "getUser", [.string("name"), .document("options").optional], .reads, "A user, or null.",
        example: "db.getUser(\"ada\")"
    ) { machine, call in
        var body: [(String, BSONValue)] = [("usersInfo", .string(machine.string(call[0])))]
        for (key, value) in try machine.options(call[1], at: call.span) { body.append((key, value)) }
        return try machine.first("users", body, call)
    },
    Method(
        "getUsers", [.document("options").optional], .reads, "The users of the database.", example: "db.getUsers()"
    ) { machine, call in
        try machine.reply(machine.asking("usersInfo", call[0], call), on: machine.receiverDatabase(call), call)
    },
    Method(
        "auth", [.any("userOrCredentials"), .string("password").optional], .writes, "Logs in to the database.",
        example: "db.auth(\"ada\", \"secret\")"
    ) { machine, call in try machine.logIn(call)
    },
    Method("logout", [], .writes, "Logs out of the database.", example: "db.logout()") { machine, call in
        try machine.reply([("logout", 1)], on: machine.receiverDatabase(call), call)
    },
]

let roleMethods: [Method] = [
    creationMethod(
        "createRole", subject: "role", "Adds a role with privileges and inherited roles.",
        example:
            "db.createRole({ role: \"clerk\", privileges: [{ resource: { db: \"shop\", collection: \"orders\" }, actions: [\"find\"] }], roles: [] })"
    ),
    updating("updateRole", "Changes a role.", example: "db.updateRole(\"clerk\", { roles: [\"read\"] })"),
    change("dropRole", "dropRole", [.string("name")], nil, "Removes a role.", example: "db.dropRole(\"clerk\")"),
    change(
        "dropAllRoles", "dropAllRolesFromDatabase", [], nil, "Removes all roles that are defined in the database.",
        example: "db.dropAllRoles()"),
    change(
        "grantRolesToRole", "grantRolesToRole", [.string("name"), .array("roles")], "roles",
        "Lets a role inherit others.", example: "db.grantRolesToRole(\"clerk\", [\"read\"])"),
    change(
        "revokeRolesFromRole", "revokeRolesFromRole", [.string("name"), .array("roles")], "roles",
        "Removes inherited roles from a role.", example: "db.revokeRolesFromRole(\"clerk\", [\"read\"])"),
    change(
        "grantPrivilegesToRole", "grantPrivilegesToRole", [.string("name"), .array("privileges")], "privileges",
        "Grants privileges to a role.",
        example:
            "db.grantPrivilegesToRole(\"clerk\", [{ resource: { db: \"shop\", collection: \"\" }, actions: [\"insert\"] }])"
    ),
    change(
        "revokePrivilegesFromRole", "revokePrivilegesFromRole", [.string("name"), .array("privileges")], "privileges",
        "Revokes privileges from a role.",
        example:
            "db.revokePrivilegesFromRole(\"clerk\", [{ resource: { db: \"shop\", collection: \"\" }, actions: [\"insert\"] }])"
    ),
    Method(
        "getRole", [.string("name"), .document("options").optional], .reads, "A role, or null.",
        example: "db.getRole(\"readWrite\", { showPrivileges: true })"
    ) { machine, call in
        var body: [(String, BSONValue)] = [("rolesInfo", .string(machine.string(call[0])))]
        for (key, value) in try machine.options(call[1], at: call.span) { body.append((key, value)) }
        return try machine.first("roles", body, call)
    },
    Method(
        "getRoles", [.document("options").optional], .reads, "The roles that are defined in the database.",
        example: "db.getRoles({ showBuiltinRoles: true })"
    ) { machine, call in
        try machine.reply(machine.asking("rolesInfo", call[0], call), on: machine.receiverDatabase(call), call)
    },
]

extension Machine {
    /// The `writeConcern` field for a write concern passed as a separate argument; empty if it was omitted.
    mutating func writeConcern(_ value: Value, _ call: Call) throws(Interruption) -> [(String, BSONValue)] {
        value.isNullish ? [] : [("writeConcern", .document(try bsonDocument(value, at: call.span)))]
    }

    mutating func asking(
        _ command: String, _ options: Value, _ call: Call
    ) throws(Interruption) -> [(String, BSONValue)] {
        var body: [(String, BSONValue)] = [(command, 1)]
        for (key, value) in try self.options(options, at: call.span) { body.append((key, value)) }
        return body
    }

    fileprivate mutating func first(
        _ list: String, _ body: [(String, BSONValue)], _ call: Call
    ) throws(Interruption) -> Value {
        let reply = try command(BSONDocument(body), on: receiverDatabase(call), at: call.span)
        return value(of: reply[list]?.array?.first ?? .null)
    }

    /// db.auth("ada", "secret") or db.auth({user: "ada", pwd: "secret"}).
    fileprivate mutating func logIn(_ call: Call) throws(Interruption) -> Value {
        var (user, password): (String?, String?)
        if case .string(let name) = call[0] {
            user = name
            password = call[1].isNullish ? nil : string(call[1])
        } else {
            let given = try bsonDocument(call[0], at: call.span)
            (user, password) = (given["user"]?.string, given["pwd"]?.string)
            if let mechanism = given["mechanism"], !["SCRAM-SHA-1", "SCRAM-SHA-256"].contains(mechanism.string) {
                throw .error(
                    ShellError(
                        "MongoInvalidArgumentError", "Unsupported authentication mechanism.", at: call.span,
                        remedy: "Use SCRAM-SHA-256 or SCRAM-SHA-1, or omit the mechanism."))
            }
        }
        guard let user, let password else {
            throw .error(
                ShellError(
                    "MongoshInvalidInputError", "auth expects (username, password), or a document with user and pwd.",
                    at: call.span))
        }
        try step(1_000, at: call.span)
        let reply = world.logIn(user, password: password, database: receiverDatabase(call), on: connection.node)
        guard reply["ok"]?.truthy == true else { throw .error(ShellError(server: reply, at: call.span)) }
        return value(of: ["ok": 1])
    }
}
