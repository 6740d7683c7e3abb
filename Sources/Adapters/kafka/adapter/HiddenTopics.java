package muster.kafka;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Finds the replicas on the own broker's disks whose topics ACLs hide from the adapter. */
final class HiddenTopics {
    /** The topics that Kafka has refused to describe. Kafka logs each refusal, so the adapter asks only once. */
    private final Set<String> denied = new TreeSet<>();

    /** The hidden topics that the last count has found, in alphabetical order. */
    Set<String> names() { return denied; }

    /** How many of the `held` replicas are hidden. `listed` are the topics that Kafka shows. */
    long count(Admin admin, Set<TopicPartition> held, Set<String> listed) throws Exception {
        Set<String> unlisted =
            held.stream().map(TopicPartition::topic).filter(topic -> !listed.contains(topic)).collect(Collectors.toSet());
        denied.retainAll(unlisted);
        unlisted.removeAll(denied);
        if (!unlisted.isEmpty()) ask(admin, unlisted);
        return held.stream().filter(partition -> denied.contains(partition.topic())).count();
    }

    /** A topic is also missing from the list while it is being created or deleted. Then Kafka describes it, or does not know it. */
    private void ask(Admin admin, Set<String> topics) throws Exception {
        for (Map.Entry<String, KafkaFuture<TopicDescription>> topic : admin.describeTopics(topics).topicNameValues().entrySet()) {
            try {
                topic.getValue().get();
            } catch (ExecutionException problem) {
                if (problem.getCause() instanceof TopicAuthorizationException) denied.add(topic.getKey());
                else if (!(problem.getCause() instanceof UnknownTopicOrPartitionException)) throw problem;
            }
        }
    }
}
