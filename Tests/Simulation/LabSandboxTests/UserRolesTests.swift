import BSON
import LabSandbox
import Testing

struct UserRolesTests {
    @Test func aViewSeesTheOwnAndInheritedRolesOfItsReader() {
        var sandbox = Sandbox(SandboxConfiguration(), seed: 1)
        let setup: [BSONDocument] = [
            ["insert": "c", "documents": [["_id": 1]]],
            ["create": "v", "viewOn": "c", "pipeline": [["$project": ["roles": "$$USER_ROLES._id"]]]],
            ["createRole": "clerk", "privileges": [], "roles": ["read"]],
            ["createUser": "kim", "pwd": "secret", "roles": ["clerk"]],
        ]
        for command in setup { _ = sandbox.run(command, database: "shop") }
        func roles() -> BSONValue? {
            let cursor = sandbox.run(["find": "v"], database: "shop")["cursor"]?.document
            return cursor?["firstBatch"]?.array?.first?.document?["roles"]
        }
        #expect(roles() == [])
        _ = sandbox.logIn("kim", password: "secret", database: "shop")
        #expect(roles() == ["shop.clerk", "shop.read"])
    }
}
