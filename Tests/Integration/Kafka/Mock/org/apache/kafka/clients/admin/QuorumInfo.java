package org.apache.kafka.clients.admin;

import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.Uuid;

/** The controllers, as their leader sees them. The first voter leads. */
public class QuorumInfo {
    private final List<ReplicaState> voters, observers;

    QuorumInfo(List<ReplicaState> voters, List<ReplicaState> observers) {
        this.voters = voters;
        this.observers = observers;
    }

    public int leaderId() { return voters.get(0).replicaId(); }
    public long highWatermark() { return voters.get(0).logEndOffset(); }
    public List<ReplicaState> voters() { return voters; }
    public List<ReplicaState> observers() { return observers; }

    /** A controller. */
    public static class ReplicaState {
        private final String[] words;

        /** `text` has its id, the end of its log, and when it last fetched and last had everything; -1: never. Its directory may follow. */
        ReplicaState(String text) { words = text.split(":"); }

        public int replicaId() { return Integer.parseInt(words[0]); }
        public Uuid replicaDirectoryId() { return words.length > 4 ? new Uuid(words[4]) : Uuid.ZERO_UUID; }
        public long logEndOffset() { return Long.parseLong(words[1]); }
        public OptionalLong lastFetchTimestamp() { return time(words[2]); }
        public OptionalLong lastCaughtUpTimestamp() { return time(words[3]); }

        private static OptionalLong time(String word) {
            return word.equals("-1") ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(word));
        }
    }
}
