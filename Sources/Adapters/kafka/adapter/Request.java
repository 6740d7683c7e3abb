package muster.kafka;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What a request for a look asks for. */
final class Request {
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

    Request(Map<String, Object> request) {
        contract = request.get("contract") instanceof Long ? (Long) request.get("contract") : 1;
        isFresh = Boolean.TRUE.equals(request.get("fresh"));
        // Before contract 5 every look asks for that.
        unthrottles = contract < 5 || Boolean.TRUE.equals(request.get("unthrottle"));
        isLast = Boolean.TRUE.equals(request.get("last")) && Boolean.TRUE.equals(request.get("unthrottle"));
        throttle = Throttle.of(request);
        since = contract >= 5 && request.get("since") instanceof Long ? (Long) request.get("since") : null;
        topics = request.get("about") == null
            ? null : Json.objects(request.get("about")).stream().map(group -> Changes.partition(group).topic()).collect(Collectors.toSet());
    }
}
