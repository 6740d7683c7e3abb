package org.apache.kafka.common.errors;

/** Replicas cannot be there. */
public class InvalidReplicaAssignmentException extends ApiException {
    private static final long serialVersionUID = 1;

    public InvalidReplicaAssignmentException(String message) { super(message); }
}
