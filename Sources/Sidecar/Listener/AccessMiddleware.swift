import Hummingbird

/// Rejects requests that an address does not serve.
struct AccessMiddleware: RouterMiddleware {
    let security: ListenerSecurity

    @concurrent
    func handle(
        _ request: Request, context: ConnectionContext,
        next: @concurrent (Request, ConnectionContext) async throws -> Response
    ) async throws -> Response {
        let credentials = APIAccess.Credentials(of: request)
        let (access, method) = (security.current.access, request.method.rawValue)
        if let problem = access.objection(to: request.uri.path, method: method, credentials) { throw problem }
        return try await next(request, context)
    }
}

extension APIAccess.Credentials {
    init(of request: Request) {
        self.init(
            host: request.head.authority, origin: request.headers[.origin],
            authorization: request.headers[.authorization])
    }
}
