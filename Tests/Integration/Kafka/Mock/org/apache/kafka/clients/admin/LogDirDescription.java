package org.apache.kafka.clients.admin;

import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;

/** What is on a disk. */
public class LogDirDescription {
    private final Map<TopicPartition, ReplicaInfo> replicaInfos;
    private final String state;
    private final OptionalLong total, usable;

    /** `state` is "open", "cordoned" or "failed". A failed directory has no figures, and neither has that of a broker before 3.3. */
    LogDirDescription(Map<TopicPartition, ReplicaInfo> replicaInfos, String state, long total, long usable) {
        this.replicaInfos = replicaInfos;
        this.state = state;
        this.total = total < 0 ? OptionalLong.empty() : OptionalLong.of(total);
        this.usable = usable < 0 ? OptionalLong.empty() : OptionalLong.of(usable);
    }

    public Map<TopicPartition, ReplicaInfo> replicaInfos() { return replicaInfos; }
    public ApiException error() { return state.equals("failed") ? new ApiException("Disk error") : null; }
    public OptionalLong totalBytes() { return total; }                      // since 3.3
    public OptionalLong usableBytes() { return usable; }                    // since 3.3
    public boolean isCordoned() { return state.equals("cordoned"); }        // since 4.3
}
