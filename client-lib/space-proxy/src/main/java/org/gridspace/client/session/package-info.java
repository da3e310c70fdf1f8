/**
 * Implements a client's session with a space: connecting and reconnecting, resending unanswered requests under the same
 * sequence number, acknowledging replies, and delivering events. {@link org.gridspace.client.session.Session} is the
 * entry point. This package does not interpret the requests that it carries.
 *
 * <p>Requests are written by the threads that submit them. Replies are read by a caller that is waiting for one, or
 * else by the session's daemon thread, which also connects and keeps the session alive
 * ({@link org.gridspace.client.session.ReplyReader} decides which thread reads). Event receivers run in a process-wide
 * thread pool ({@link org.gridspace.client.session.ListenerThreadPool}).
 *
 * <p>This package may import {@code org.gridspace.common}, {@code .entry}, {@code .failure}, {@code .wire} and Jini's
 * exceptions. It is not public API, and its objects are never serialized: serializable types belong in {@code org.gridspace.client}.
 */
@Internal
@NullMarked
package org.gridspace.client.session;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
