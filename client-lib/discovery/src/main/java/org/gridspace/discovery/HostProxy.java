package org.gridspace.discovery;

import java.io.Serializable;
import java.util.UUID;

/**
 * The placeholder object that a host of replicas or a web console registers with the trackers, because every Jini
 * registration needs a service object. It has no remote methods. Immutable.
 *
 * @param id the ID of the host
 * @param address the {@code host:port} at which other members reach the host
 */
public record HostProxy(UUID id, String address) implements Serializable {}
