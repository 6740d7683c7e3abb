import Cluster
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
        var wanted = configuration.cluster
        wanted.attributes.keys = secure.keyring.fingerprints
        node.reconfigure(wanted, at: now, into: &effects)
        perform(at: now)
        completeRound()
    }
}
