/**
 * The parts of a consumer that need no session: its rules, its verdicts, its log, cron expressions, the interface to the executor that runs its
 * handler on workers, and the hooks for tests. The consumer's threads call them. This package may import only those of the protocol module.
 */
@Internal
@NullMarked
package org.gridspace.client.consumer;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
