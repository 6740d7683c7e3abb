import Cluster
import Foundation
import Logging
import Muster
import MusterAPI
import PacketSecurity
import SidecarConfiguration
import Synchronization
import SystemCalls

/// Reloads the configuration while the agent runs, and applies what can change then.
///
/// Everything is read and checked first, including the keys and the broker's credentials. If anything is wrong, nothing
/// changes, and the caller gets the error. Only the caller waits for the disk.
actor Reloader {
    private let executor = FileExecutor()
    nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

    private let node: MusterNode
    private let broker: BrokerExchange?
    private let security: ListenerSecurity?
    private let read: (@Sendable () throws -> AgentConfiguration)?
    private let log: AgentLog?
    private let manager: ServiceNotification?
    private let logger: Logger
    /// The configuration in force.
    private var configuration: AgentConfiguration
    private var certificateWatch: CertificateWatch = CertificateWatch()
    /// Whether the node leaves the cluster on SIGTERM.
    let leavesOnTermination: Atomic<Bool>

    /// - Parameters:
    ///   - read: reads the configuration again; nil if that is impossible.
    ///   - log: the log whose level and format may change.
    ///   - manager: is told when the reload begins and ends.
    init(
        _ configuration: AgentConfiguration, node: MusterNode, broker: BrokerExchange?, security: ListenerSecurity?,
        read: (@Sendable () throws -> AgentConfiguration)?, log: AgentLog?, manager: ServiceNotification?,
        logger: Logger
    ) {
        self.configuration = configuration
        self.node = node
        self.broker = broker
        self.security = security
        self.read = read
        self.log = log
        self.manager = manager
        self.logger = logger
        leavesOnTermination = Atomic(configuration.leavesOnTermination)
    }

    /// Reads the configuration and applies it.
    func reload() async throws(Problem) -> ReloadRecord {
        manager?.sendReloading()
        // This is sent before the caller gets its answer, because the service manager waits for both messages.
        defer { manager?.send("READY=1") }
        do throws(Problem) {
            let record = try await adopt(successor: try await startSuccessor())
            for warning in record.warnings { logger.warning("\(warning)") }
            logger.notice(
                "configuration reloaded",
                metadata: [
                    "event": "configuration-reloaded", "applied": "\(record.applied.joined(separator: " "))",
                    "need_restart": "\(record.needRestart.joined(separator: " "))",
                ])
            return record
        } catch {
            logger.error(
                "the configuration cannot be applied; nothing has changed",
                metadata: ["event": "configuration-refused", "error": "\(error)"])
            throw error
        }
    }

    /// Serves the API's certificate files if they have been renewed. Nothing else is reloaded.
    func renewCertificate() {
        guard let settings = configuration.settings.listener, var listener = configuration.listener,
            let current = listener.certificate
        else { return }
        switch certificateWatch.check(settings, serving: current) {
        case .renewed(let certificate)?:
            listener.certificate = certificate
            logger.notice("serving the renewed certificate", metadata: ["event": "certificate-renewed"])
        case .refused(let reason)?:
            logger.error(
                "the new certificate cannot be served; the former one stays in use",
                metadata: ["event": "certificate-refused", "error": "\(reason)"])
        case nil:
            break
        }
        listener.certificateRefusal = certificateWatch.refusal
        configuration.listener = listener
        security?.renew(listener)
    }

    /// This takes seconds, in which the files may change. So ``adopt(successor:)`` reads them again, and reports their errors.
    private func startSuccessor() async throws(Problem) -> AdapterSuccessor? {
        guard let read, let broker, configuration.adapter != nil else { return nil }
        guard let settings = try? configuration.settings.reloaded(with: read().settings).settings,
            let next = try? AgentConfiguration(settings, adapters: configuration.adapters),
            let inquiry = BrokerInquiry(
                next, environment: ProcessInfo.processInfo.environment,
                patience: .nanoseconds(PollScheduler.longestStart))
        else { return nil }
        let trial = CredentialTrial(broker: broker, inquiry: inquiry, needsWriteAccess: next.node.cluster.act != .never)
        do {
            return try await trial.run()
        } catch  where error.isTimeout {
            throw Problem(
                type: "adapter-slow", title: "the adapter starts too slowly", status: 503,
                detail: "a new adapter gave \(error.text), so the running one stays and nothing has changed; "
                    + "reload again when the host is less busy")
        } catch {
            throw Problem(
                type: "bad-configuration", title: "invalid configuration", status: 422,
                detail: "a new adapter fails, although the running one works: \(error.text); if its credentials have "
                    + "changed, fix them now, because the adapter reads them whenever it starts")
        }
    }

    private func adopt(successor: AdapterSuccessor?) async throws(Problem) -> ReloadRecord {
        guard let read else { throw APIRouter.notReloadable }
        let (former, formerKeys) = (configuration, node.keys)
        var (applied, postponed): ([String], [String])
        var next: AgentConfiguration
        let keyring: Keyring?
        do {
            let wanted = try read()
            let reload = try former.settings.reloaded(with: wanted.settings)
            (applied, postponed) = (reload.applied, reload.postponed)
            next = try AgentConfiguration(reload.settings, adapters: former.adapters)
            if former.listener?.isThrowaway == true { next.openForDevelopment() }
            if let listener = next.listener, let before = former.listener {
                applied += try listener.renewals(since: before).filter { !reload.applied.contains($0) }
            }
            // A pipe can be read only once.
            keyring = Keyring.isPipe(next.node.keyringPath) ? nil : try Keyring(contentsOf: next.node.keyringPath)
            guard try await node.reconfigure(next.node, keyring: keyring) else {
                throw Problem(type: "starting", title: "the agent is starting", status: 503)
            }
        } catch let problem as Problem {
            throw problem
        } catch {
            throw Problem(
                type: "bad-configuration", title: "invalid configuration", status: 422, detail: "\(error)")
        }
        if let keyring, keyring.entries != formerKeys, !applied.contains("security.keyring") {
            applied.append("security.keyring")
        }
        configuration = next
        if let listener = next.listener { security?.renew(listener) }
        leavesOnTermination.store(next.leavesOnTermination, ordering: .relaxed)
        log?.adopt(next)
        var record = ReloadRecord(applied: applied, needRestart: postponed, warnings: next.warnings)
        // Credentials lie in files that only the adapter knows, so it cannot be told whether they have changed.
        if let adapter = next.adapter, let restart = broker?.restartAdapter.withLock({ $0 }) {
            let environment = adapter.variables(inheriting: ProcessInfo.processInfo.environment)
            restart(
                successor.flatMap { $0.environment == environment ? $0 : nil }
                    ?? AdapterSuccessor(environment: environment))
            record.restartsAdapter = true
        }
        return record
    }
}
