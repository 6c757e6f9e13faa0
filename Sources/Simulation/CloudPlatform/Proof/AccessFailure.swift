/// Why the cluster refuses a script's database user.
enum AccessFailure {
    case login(user: String)
    case privilege(database: String, command: String)

    var message: String {
        switch self {
        case .login(let user):
            "pymongo.errors.OperationFailure: bad auth : authentication failed, "
                + "code 18, codeName AuthenticationFailed (user \(user))"
        case .privilege(let database, let command):
            "pymongo.errors.OperationFailure: not authorized on \(database) to execute command \(command), "
                + "code 13, codeName Unauthorized"
        }
    }
}
