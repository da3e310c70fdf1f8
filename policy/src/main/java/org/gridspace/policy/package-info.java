/**
 * Parses Java policy files and compiles them to the {@link org.gridspace.policy.SandboxProfile} that a sandbox
 * enforces. Starts no threads; all types are immutable or confined to the calling thread. Depends only on the JDK,
 * {@code org.gridspace.common} and {@code org.gridspace.disk}.
 */
@NullMarked
package org.gridspace.policy;

import org.jspecify.annotations.NullMarked;
