/**
 * Says what each entry of a space waits for, and derives the problems of its queues from that by one rule. The console, the
 * command line and the Spring endpoint all show this account. The package has no state and no threads, and no other package of the
 * client library imports it.
 */
@Internal
@NullMarked
package org.gridspace.client.account;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
