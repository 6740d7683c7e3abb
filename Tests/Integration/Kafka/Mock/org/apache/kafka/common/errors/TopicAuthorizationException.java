package org.apache.kafka.common.errors;

/** ACLs do not allow this for a topic. */
public class TopicAuthorizationException extends ApiException {
    private static final long serialVersionUID = 1;

    public TopicAuthorizationException(String message) { super(message); }
}
