import Hummingbird
import InputDiagnostics
import Logging
import MusterAPI

/// Turns every error into a problem document.
struct ProblemMiddleware: RouterMiddleware {
    @concurrent
    func handle(
        _ request: Request, context: ConnectionContext,
        next: @concurrent (Request, ConnectionContext) async throws -> Response
    ) async throws -> Response {
        let problem: Problem
        do {
            return try await next(request, context)
        } catch let error as Problem {
            problem = error
        } catch let error as any HTTPResponseError {
            problem = self.problem(for: error.status, request)
        } catch {
            context.logger.error("request failed", metadata: ["path": "\(request.uri.path)", "error": "\(error)"])
            problem = self.problem(for: .internalServerError, request)
        }
        var answer = try APIRouter.answer(problem, status: .init(code: problem.status), type: MediaType.problem)
        if problem.status == 401 { answer.headers[.wwwAuthenticate] = "Bearer" }
        // A client that kept the connection open would take it from others after all.
        if problem.type == SubscriberLimit.rule { answer.headers[.connection] = "close" }
        if problem.status == 405 {
            answer.headers[.allow] = APIDescription.methods(at: request.uri.path).joined(separator: ", ")
        }
        // The client would take a body for the next response.
        return request.method == .head ? answer.createHeadResponse() : answer
    }

    private func problem(for status: HTTPResponse.Status, _ request: Request) -> Problem {
        let path = request.uri.path
        switch status {
        case .notFound:
            let methods = APIDescription.methods(at: path)
            guard methods.isEmpty || methods.contains(request.method.rawValue) else {
                return Problem(
                    type: "wrong-method", title: "method not allowed", status: 405,
                    detail: "\(path) takes \(methods.joined(separator: ", "))")
            }
            let hint =
                EditDistance.nearest(to: path, among: APIDescription.paths).map { "did you mean \($0)?" }
                ?? "\(APIPath.description) lists all paths"
            return Problem(
                type: "not-found", title: "no such resource", status: 404,
                detail: "there is nothing to \(request.method.rawValue) at \(path); \(hint)")
        case .contentTooLarge:
            return Problem(
                type: "body-too-large", title: "the body is too large", status: 413,
                detail: "a body may have at most \(APIRouter.bodyLimit) bytes")
        default:
            return Problem(
                type: "http-\(status.code)",
                title: status.reasonPhrase.isEmpty ? "error" : status.reasonPhrase.lowercased(),
                status: status.code)
        }
    }
}
