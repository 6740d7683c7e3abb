package org.apache.kafka.common;

/** What an election is for. */
public enum ElectionType { PREFERRED, UNCLEAN }
