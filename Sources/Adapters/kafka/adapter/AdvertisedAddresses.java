package muster.kafka;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;

/**
 * Finds the addresses that the bootstrap server has given the client. Behind a port forward, they are why every call times out.
 *
 * <p>The client has no method for them, and forgets them whenever it bootstraps again. So its fields are read while a call waits.
 */
final class AdvertisedAddresses {
    private static final long SAMPLE_MILLISECONDS = 20;

    private AdvertisedAddresses() {}

    /** Waits for a call to end. Empty if the client has learned of no broker, or has other fields. */
    static List<Node> during(KafkaFuture<?> call, Admin admin) throws InterruptedException {
        List<Node> brokers = List.of();
        do {
            try {
                call.get(SAMPLE_MILLISECONDS, TimeUnit.MILLISECONDS);
            } catch (ExecutionException | TimeoutException problem) {
                if (brokers.isEmpty()) brokers = known(admin);
            }
        } while (!call.isDone());
        return brokers;
    }

    /** The brokers that the client may ask now. */
    static List<Node> known(Admin admin) {
        try {
            List<Node> brokers = new ArrayList<>(((Cluster) field(field(admin, "metadataManager"), "cluster")).nodes());
            // Bootstrap servers have negative IDs.
            brokers.removeIf(broker -> broker.id() < 0);
            brokers.sort(Comparator.comparingInt(Node::id));
            return brokers;
        } catch (ReflectiveOperationException | RuntimeException otherClient) {
            return List.of();
        }
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
