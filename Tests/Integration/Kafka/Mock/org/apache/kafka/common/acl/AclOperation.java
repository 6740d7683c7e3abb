package org.apache.kafka.common.acl;

/** What an ACL may allow. */
public enum AclOperation { ALTER, DESCRIBE_CONFIGS, ALTER_CONFIGS, DESCRIBE }
