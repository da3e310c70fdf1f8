package org.gridspace.discovery;

import java.io.Serializable;
import java.util.UUID;

/**
 * What a host that keeps replicas, or a console, registers with its trackers as its service: nothing that can be called the Jini way. Immutable.
 *
 * @param id the host's identity
 * @param address {@code host:port} where others reach it
 */
public record HostProxy(UUID id, String address) implements Serializable {}
