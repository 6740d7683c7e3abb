package org.apache.kafka.common.errors;

/** ACLs do not allow this for the cluster. */
public class ClusterAuthorizationException extends ApiException {
    private static final long serialVersionUID = 1;

    public ClusterAuthorizationException(String message) { super(message); }
}
