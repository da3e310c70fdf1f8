package org.gridspace.server.service;

import java.util.List;
import org.gridspace.server.log.CommandLog;

/** Hears whether a service leads its space. Called on the service's thread; never calls back. */
public interface Standing {
    /** Nobody is interested. */
    Standing UNHEARD = new Standing() {};

    /** Clients are served from here on. */
    default void opened() {}

    /** Clients aren't served any more; their connections are to be ended. */
    default void closed() {}

    /** Who keeps replicas now. */
    default void members(List<CommandLog.Member> members) {}
}
