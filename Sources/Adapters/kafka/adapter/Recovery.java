package muster.kafka;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;

/** What an operator does about faults that Muster does not repair. The adapter runs none of it. */
final class Recovery {
    /** Polls fail without a controller, so their error has the advice. Two empty controllers could elect each other. */
    static final String WITHOUT_CONTROLLER = "start the controllers, or check the network. If most are permanently lost, recreate them"
        + " one at a time with their former IDs (if one exits at its start, do it last); recent metadata changes may be lost";

    private Recovery() {}

    /** The `recovery` of a poll. `settings` is the file for --command-config, or null. */
    static List<Object> procedures(Node own, Path settings, Controllers controllers) {
        List<Object> procedures = new ArrayList<>();
        for (int voter : controllers.voters()) {
            controllers.directory(voter).ifPresent(directory -> {
                String removal = Installation.controllerRemoval(own, settings, directory);
                procedures.add(forQuorum("member-lost", "remove controller {node} from the quorum", "node", "" + voter, "command", removal));
                if (!controllers.hasNewDisk(voter)) return;
                procedures.add(forQuorum(
                    "member-stopped", "remove the former disk of controller {node} from the quorum", "node", "" + voter, "command", removal));
            });
        }
        procedures.add(controllers.isDynamic()
            ? forQuorum(
                "too-few", "start a controller that is formatted with --no-initial-controllers, and add it from its own host with: "
                    + Installation.controllerAddition(own))
            : forQuorum("member-lost", "start a new controller with the ID {node} and the same address, because the quorum is static"));
        procedures.add(forQuorum("member-stopped", "check the controller listener of node {node}, and restart Kafka", "on", "node"));
        procedures.add(Json.object(
            "when", "quorum-lost", "action", "elect an out-of-sync replica", "risk", "the records that it lacks are lost",
            "command", Installation.election("unclean", own, settings)));
        procedures.add(Json.object(
            "when", "all-lost", "action", "start a new broker with the ID {node}", "risk", "the partition comes back empty"));
        // A replica on a new disk cannot lead until the controller knows its directory. If the broker is unfenced before that, no
        // election follows. A preferred one chooses only from the ISR, the ELR and the last leader, so it is safe with a failed disk, too.
        procedures.add(Json.object(
            "when", "no-leader",
            "action", "elect a leader. If a disk of its last leader has failed, first replace the disk and restart that broker",
            "risk", "with a new disk, its records may be lost", "command", Installation.election("preferred", own, settings)));
        return procedures;
    }

    private static Map<String, Object> forQuorum(String when, String action, Object... more) {
        Map<String, Object> procedure = Json.object("when", when, "kind", "quorum", "action", action);
        procedure.putAll(Json.object(more));
        return procedure;
    }
}
