package org.apache.kafka.common.errors;

/** The broker does not know the request. */
public class UnsupportedVersionException extends ApiException {
    private static final long serialVersionUID = 1;

    public UnsupportedVersionException(String message) { super(message); }
}
