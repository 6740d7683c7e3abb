package muster.kafka;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.RetriableException;

/** Serves `muster roll` without agents. Each step returns its refusals, and throws what another attempt may fix. */
final class RollSteps {
    private final Connection connection;
    private final Lease lease;
    /** Null until the roll has the lease. */
    private Lease.Claim claim;

    RollSteps(Connection connection, Lease lease) {
        this.connection = connection;
        this.lease = lease;
    }

    /** Unlike a reassignment, a roll does not run without the lease: two rolls could stop two racks. */
    List<String> claim() throws Exception {
        if (claim != null) return lease.isLost() ? List.of(Standalone.TAKEN_OVER) : List.of();
        try {
            Lease.Claim result = lease.claim();
            if (result == Lease.Claim.TAKEN) return List.of(Standalone.TAKEN);
            claim = result;
            return List.of();
        } catch (IOException | ExecutionException problem) {
            if (problem.getCause() instanceof RetriableException) throw problem;
            return List.of("a roll needs a lease, and Kafka does not store one: " + explain(problem));
        }
    }

    List<String> mark(List<?> names, String mark) throws Exception {
        for (Object name : names) {
            try {
                RollMarks.write(connection.admin(), Integer.parseInt((String) name), mark);
            } catch (ExecutionException problem) {
                if (problem.getCause() instanceof RetriableException) throw problem;
                return List.of("a restart of broker " + name + " cannot be verified, because it refuses to change a log level: "
                    + explain(problem));
            }
        }
        return List.of();
    }

    /** Fails with the first refusal. The next probe shows whether the election is still due. */
    void elect(List<Map<String, Object>> named) throws Exception {
        List<TopicPartition> partitions = named.stream()
            .map(each -> new TopicPartition((String) each.get("topic"), ((Long) each.get("partition")).intValue())).collect(Collectors.toList());
        String refusal = null;
        for (int first = 0; first < partitions.size(); first += Looks.BATCH) {
            List<TopicPartition> batch = partitions.subList(first, Math.min(partitions.size(), first + Looks.BATCH));
            refusal = new Changes(connection).elect(connection.admin(), new HashSet<>(batch)).values().stream().findAny().orElse(refusal);
        }
        if (refusal != null) throw new IllegalStateException("Kafka refuses to elect a preferred leader: " + refusal);
    }

    /** If a killed command has left throttles, the lease stays, so that the next command removes them. */
    void end(long contract) throws Exception {
        if (claim == Lease.Claim.ABANDONED && hasThrottles(contract)) lease.abandon();
        else lease.release();
    }

    private String explain(Exception problem) {
        return problem.getCause() instanceof ClusterAuthorizationException
            ? "grant its user DescribeConfigs and AlterConfigs on the cluster" : connection.explain(problem);
    }

    private boolean hasThrottles(long contract) throws Exception {
        Overview overview = new Overview(connection);
        overview.probe(contract, new HashSet<>());
        return !overview.throttles().entries().isEmpty() || !overview.throttles().rates().isEmpty() || !overview.diskReport().rates().isEmpty();
    }
}
