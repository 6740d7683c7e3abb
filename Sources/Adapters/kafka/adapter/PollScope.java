package muster.kafka;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Which topics a regular poll describes. If every agent described all of them, the brokers' work would grow with brokers times partitions.
 *
 * <p>A topic is left to the agents of its replicas while it is at rest, and the own broker has none of it. Kafka describes only whole topics.
 */
final class PollScope {
    /** How often a poll describes all topics anyway. */
    private static final int SURVEY_SECONDS = 60;

    private Cached<Boolean> survey = Cached.unknown();

    /** The next regular poll describes all topics. */
    void reset() { survey = Cached.unknown(); }

    /**
     * The topics that need no new description.
     *
     * @param groups those of the last poll.
     * @param others the other brokers that have an agent.
     */
    Set<String> resting(List<Group> groups, Set<Integer> others) {
        Set<String> resting = new HashSet<>(), watched = new HashSet<>();
        if (survey.hasExpired()) {
            survey = new Cached<>(true, SURVEY_SECONDS);
            return resting;
        }
        for (Group group : groups) (group.restsOn(others) ? resting : watched).add(group.partition.topic());
        resting.removeAll(watched);
        return resting;
    }
}
