import CPages
import Hummingbird
import MusterAPI

extension APIRouter {
    /// Adds the status page and the API's description. Neither contains data of the cluster.
    func addPage(to router: Router<ConnectionContext>) {
        router.get(RouterPath(APIPath.description)) { _, _ in
            Response(
                status: .ok, headers: [.contentType: MediaType.json],
                body: ResponseBody(byteBuffer: ByteBuffer(string: APIDescription.document)))
        }
        let page = String(cString: muster_status_page())
            .replacing("{{style}}", with: String(cString: muster_status_style()))
            .replacing("{{script}}", with: String(cString: muster_status_script()))
            .split(separator: "{{nonce}}", omittingEmptySubsequences: false)
        router.get(RouterPath(APIPath.page)) { _, _ in
            // The browser runs only scripts with this response's nonce, whatever names and texts the cluster contains.
            let nonce = (0..<2).map { _ in String(UInt64.random(in: .min ... .max), radix: 16) }.joined()
            let own = "'nonce-\(nonce)'"
            return Response(
                status: .ok,
                headers: [
                    .contentType: "text/html; charset=utf-8", .cacheControl: "no-store",
                    .xContentTypeOptions: "nosniff",
                    .contentSecurityPolicy:
                        "default-src 'none'; script-src \(own); style-src \(own); connect-src 'self'; "
                        + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
                ],
                body: ResponseBody(byteBuffer: ByteBuffer(string: page.joined(separator: nonce))))
        }
    }
}
