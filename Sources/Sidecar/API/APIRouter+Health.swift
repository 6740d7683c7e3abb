import Hummingbird
import MusterAPI

extension APIRouter {
    /// Adds the routes for orchestrators and Prometheus.
    ///
    /// - Parameter security: what protects the router's TCP address; nil for the socket.
    func addHealth(to router: Router<ConnectionContext>, for security: ListenerSecurity?) {
        let (queries, registry) = (queries, registry)
        router.get(RouterPath(APIPath.live)) { _, _ in
            try queries.live()
            return try Self.answer(["live": true])
        }
        router.get(RouterPath(APIPath.ready)) { request, _ in
            let names = (request.uri.query ?? "").split(separator: "&").map { $0.prefix { $0 != "=" } }
            // On the socket this route has always told programs whether the agent is part of its cluster.
            var readiness = security == nil || names.contains("joined") ? queries.readiness() : queries.ability()
            if !names.contains("verbose") { readiness.checks = nil }
            return try Self.answer(readiness, status: readiness.ready ? .ok : .serviceUnavailable)
        }
        router.get(RouterPath(APIPath.metrics)) { request, _ in
            let isTrusted = security?.current.access.showsPartitions(to: APIAccess.Credentials(of: request)) ?? true
            return Response(
                status: .ok, headers: [.contentType: MediaType.metrics, .cacheControl: "no-store"],
                body: ResponseBody(
                    byteBuffer: ByteBuffer(string: queries.metrics(registry, namesPartitions: isTrusted))))
        }
    }
}
