package org.apache.kafka.common.errors;

/** There is no reassignment to cancel. */
public class NoReassignmentInProgressException extends ApiException {
    private static final long serialVersionUID = 1;

    public NoReassignmentInProgressException(String message) { super(message); }
}
