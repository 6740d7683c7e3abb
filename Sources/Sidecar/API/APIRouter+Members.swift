import Cluster
import Hummingbird
import Logging
import MusterAPI
import Placement
import SWIM

extension APIRouter {
    /// The routes about members.
    func addMembers(to router: Router<ConnectionContext>) {
        let (queries, logger) = (queries, logger)
        router.get(route(APIPath.members)) { _, _ in try await Self.answer(queries.caughtUp().members()) }
        router.get(route(APIPath.members + "/:name")) { _, context in
            try await Self.answer(queries.caughtUp().member(Self.parameter("name", context)))
        }
        router.delete(route(APIPath.members + "/:name")) { request, context in
            let name = Self.parameter("name", context)
            let overrides = Self.overrides(in: request)
            let isForced = overrides.contains(.force)
            try await check(.remove([name], isForced: isForced), despite: overrides)
            if let objection = await queries.source.remove(name, isForced: isForced) {
                guard ObjectionCode(of: objection) == .unknownNode else {
                    throw Problem(type: objection.rule, title: "not removed", status: 409, detail: objection.text)
                }
                // This throws an error that suggests a similar name, if there is no such member.
                _ = try queries.member(name)
                throw Problem(type: "member-not-found", title: "no such member", status: 404, detail: objection.text)
            }
            logger.notice("member removed", metadata: ["event": "member-removed", "member": "\(name)"])
            return try Self.answer(["removed": name])
        }
        router.get(route(APIPath.members + "/:name/" + APIPath.memberStop)) { request, context in
            let others = request.uri.queryParameters["with"]?.split(separator: ",").map(String.init) ?? []
            let terms = StopTerms(
                accepted: Self.overrides(in: request), isRack: Self.words(in: request).contains("rack"))
            return try Self.answer(await queries.stop(Self.parameter("name", context), with: others, terms: terms))
        }
        router.post(route(APIPath.stop)) { request, _ in
            if request.uri.query == "anyway" { await queries.source.stopAnyway() }
            return try Self.answer(await queries.stop(nil, terms: StopTerms(accepted: Self.overrides(in: request))))
        }
        router.delete(route(APIPath.stop)) { _, _ in
            await queries.source.cancelStop()
            return try Self.answer(await queries.stop(queries.source.localMember.name))
        }
        router.get(route(APIPath.examination)) { _, _ in try Self.answer(await queries.examination()) }
    }

    /// The routes that change the agent's own entry in the member list.
    func addOwnMember(to router: Router<ConnectionContext>) {
        let (source, logger) = (queries.source, logger)
        router.get(route(APIPath.tags)) { _, _ in try Self.answer(source.tags) }
        router.post(route(APIPath.tags)) { request, _ in
            let change: TagRequest = try await Self.body(
                of: request, like: #"{"set":{"role":"web"},"delete":["canary"]}"#)
            let record = try await source.updateTags(set: change.set, delete: change.delete, reset: change.reset)
            let keys = change.set.keys.sorted() + change.delete + change.reset
            logger.notice(
                "tags changed", metadata: ["event": "tags-changed", "keys": "\(keys.joined(separator: " "))"])
            return try Self.answer(record)
        }
        router.post(route(APIPath.join)) { request, _ in
            let addresses: [String] = try await Self.body(of: request, like: #"["192.0.2.1:7946"]"#)
            let met = try await source.join(addresses)
            logger.notice(
                "joined on request", metadata: ["event": "agent-joined", "members": "\(met.joined(separator: " "))"])
            return try Self.answer(met)
        }
    }
}
