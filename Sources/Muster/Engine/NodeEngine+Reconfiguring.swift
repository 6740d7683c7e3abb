import Cluster
import MusterAPI
import PacketSecurity
import SWIM
import SidecarConfiguration

extension NodeEngine {
    /// Applies other settings and keys while the node runs.
    func reconfigure(_ configuration: NodeConfiguration, seeds wantedSeeds: [Seed], keyring: Keyring?) {
        guard !isFinished else { return }
        let now = Instant.now()
        if let keyring {
            secure.replaceKeyring(keyring)
            setup.published.keys = keyring.entries
            checkOrigin(at: now)
        }
        if wantedSeeds != seeds {
            seeds = wantedSeeds
            seeking = SeedSearch(startingAt: wantedSeeds.isEmpty ? nil : now)
            unsendable = UnsendableSeeds()
            // Even if other members are present: after a network partition, the seeds are asked.
            lookUpSeeds()
        }
        custody.path = configuration.keyringPath
        copyBudget = configuration.cluster.maximumBytesPerSecond
        publishing.areStatisticsStale = true
        settings = configuration.cluster
        setup.tags.configure(settings.attributes.tags)
        applySettings(at: now)
    }

    /// Saves a change of the tags, and then publishes it.
    func updateTags(_ request: TagRequest, then answer: @escaping @Sendable (Problem?) -> Void) {
        guard !isFinished, !isLeaving else { return answer(.nodeNotRunning) }
        let store = setup.tags
        setup.disk.run {
            store.save(request)
        } then: { engine, problem in
            if problem == nil {
                engine.applySettings(at: .now())
                engine.publishView(at: .now())
            }
            answer(problem)
        } orElse: {
            answer(.nodeNotRunning)
        }
    }

    private func applySettings(at now: Instant) {
        var wanted = settings
        wanted.attributes.tags = setup.tags.current
        wanted.attributes.keys = secure.keyring.fingerprints
        node.reconfigure(wanted, at: now, into: &effects)
        perform(at: now)
        completeRound()
    }
}
