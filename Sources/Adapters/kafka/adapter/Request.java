package muster.kafka;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What a request for a look asks for. */
final class Request {
    private static final long OLDEST_CONTRACT = 9;

    /** An agent refuses the keys of a later contract than its own. */
    final long contract;
    final boolean isFresh, unthrottles;
    /** Whether the agent stops the adapter next, and only wants its throttles removed. */
    final boolean isLast;
    /** Null if there is none. */
    final Throttle throttle;
    /** The mark of the look that the agent has; null if it wants all groups. */
    final Long since;
    /** The only topics that Kafka has to be asked about; null: all. */
    final Set<String> topics;
    /** The names of the brokers that have or had an agent. */
    final Set<?> known;

    Request(Map<String, Object> request) {
        contract = request.get("contract") instanceof Long ? (Long) request.get("contract") : OLDEST_CONTRACT;
        if (contract < OLDEST_CONTRACT) {
            throw new IllegalArgumentException("the agent has adapter contract " + contract + ", and this adapter needs " + OLDEST_CONTRACT
                + ": upgrade the agent to 0.8.0 or later, and restart it");
        }
        isFresh = Boolean.TRUE.equals(request.get("fresh"));
        unthrottles = Boolean.TRUE.equals(request.get("unthrottle"));
        isLast = Boolean.TRUE.equals(request.get("last")) && Boolean.TRUE.equals(request.get("unthrottle"));
        throttle = Throttle.of(request);
        since = request.get("since") instanceof Long ? (Long) request.get("since") : null;
        known = Set.copyOf(Json.asList(request.getOrDefault("known", List.of())));
        topics = request.get("about") == null
            ? null : Json.objects(request.get("about")).stream().map(group -> Changes.partition(group).topic()).collect(Collectors.toSet());
    }
}
