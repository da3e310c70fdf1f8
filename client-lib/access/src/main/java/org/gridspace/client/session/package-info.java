/**
 * A session with a space: connections, who reads them, requests without an outcome and their repetition under the same number, attaching again,
 * acknowledgements, and events on their way to their receivers. {@link org.gridspace.client.session.Session} is the door; what a request means is its
 * caller's business.
 *
 * <p>Requests are written on the threads that make them. Replies are read by a caller that waits for one, else by the session's daemon thread, which
 * also connects and keeps the session alive ({@link org.gridspace.client.session.Reading} says who reads when); receivers of events run on threads that
 * the process keeps for that ({@link org.gridspace.client.session.EventThreads}).
 *
 * <p>May import {@code org.gridspace.entry}, {@code .failure}, {@code .wire} and Jini's exceptions. Nothing here is a program's to use, and no
 * object of it is ever serialized: what travels stays in {@code org.gridspace.client}.
 */
@NullMarked
package org.gridspace.client.session;

import org.jspecify.annotations.NullMarked;
