/**
 * Repairs of Apache Ratis, each with its reason: what to look at again when its version changes. Runs on Ratis' threads. May import {@code disk} and
 * {@code peers}.
 */
@NullMarked
package org.gridspace.server.replication.ratis;

import org.jspecify.annotations.NullMarked;
