package org.apache.kafka.common.acl;

/** What an ACL may allow. */
public enum AclOperation { ALTER, ALTER_CONFIGS, DESCRIBE }
