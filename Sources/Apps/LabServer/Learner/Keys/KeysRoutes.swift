import DataFiles
import Foundation
import HTTPTypes
import Hummingbird
import LabEngine
import LabHosting
import LabSandbox
import QueryLanguage
import Storage

/// The page that compares shard keys. Its state is its address.
struct KeysRoutes: Sendable {
    let services: SiteServices

    static let path: String = "/keys"
    static let uploadPath: String = "/keys/upload"
    static let deletePath: String = "/keys/delete"
    static let tooLarge: String = DataFile.tooLarge.text(file: "Upload refused", optionsPlace: "")

    static func path(of upload: String) -> String { "\(path)?data=\(LabAddress.encoded(upload))" }

    /// It parses the file and the queries, so it belongs in a worker.
    func addPage(to router: SiteRouter) {
        router.get(Self.path, for: .signedIn) { [host = services.host] request, context in
            let visitor = try context.visitor
            let form = KeysForm(request.query)
            let layout = request.sceneLayout
            let page = try await host.runSerially(for: visitor.person.learner) { Self.page(form, visitor, on: host) }
            return await host.render(for: visitor.person.learner) {
                .page(page.markup(layout: layout), status: page.problem == nil ? .ok : .unprocessableContent)
            }
        }
    }

    /// Only for a personal server, so that private exports are never stored on a class server.
    func addUploads(to router: SiteRouter) {
        let upload = UploadedSample(in: services.host.store)
        router.post(Self.uploadPath, for: .signedIn) { request, context in
            let learner = try context.visitor.person.learner
            let form: MultipartForm
            do {
                form = try await services.forms.upload(of: request, maxBytes: DataSet.maxExportBytes)
            } catch let error as SiteError where error.status == .contentTooLarge {
                throw SiteError(error.status, Self.tooLarge)
            }
            guard let file = form.files.first else { throw SiteError(.badRequest, "Choose a CSV, JSON or BSON file.") }
            let id = try await services.host.render(for: "") {
                try upload.save(file.bytes, name: file.name, for: learner)
            }
            return .seeOther(Self.path(of: id))
        }
        router.post(Self.deletePath, for: .signedIn) { _, _ in
            try await services.host.render(for: "") { try upload.delete() }
            return .seeOther(Self.path)
        }
    }

    private static func page(_ form: KeysForm, _ visitor: Visitor, on host: LabHost) -> KeysPage {
        var page = KeysPage(form: form, visitor: visitor)
        if visitor.isOwner { page.stored = UploadedSample(in: host.store).id }
        func text(_ problem: DataProblem) -> String {
            problem.text(file: UploadedSample.name(of: form.upload), optionsPlace: "\"\(KeysForm.optionsLabel)\"")
        }
        do throws(DataProblem) {
            let file = try UploadedSample.file(form.upload, options: form.options, on: host)
            page.warnings = (file.data.warnings + [file.data.guessedTypes].compactMap(\.self)).map(text)
            do throws(CommandError) {
                let comparison = try form.question.answer(on: file, addsProposals: true)
                page.comparison = comparison
                // A rehearsal takes seconds, which a class server cannot spend on a page.
                if visitor.isOwner, let key = comparison.keys.first(where: { $0.text == form.rehearsed }) {
                    let place = "the field \"\(KeysForm.sizeLabel)\""
                    page.rehearsal = try RehearsalView(
                        RehearsalPlan(key, of: comparison, on: file, for: form.question, sizePlace: place))
                }
            } catch {
                page.problem = error.message
            }
        } catch {
            page.problem = text(error)
        }
        return page
    }
}
