package org.gridspace.admin.space;

import java.util.List;

/**
 * The replicas of a space.
 *
 * @param hosts the replica hosts, leader first; empty if there are none or they cannot be queried
 * @param missing how many of its requested replicas the space lacks. A replica that does not respond is not missing
 */
public record SpaceReplicas(List<SpaceOverview.Host> hosts, int missing) {
    /** Describes a space about whose replicas nothing is known. */
    public static final SpaceReplicas NONE = new SpaceReplicas(List.of(), 0);
}
