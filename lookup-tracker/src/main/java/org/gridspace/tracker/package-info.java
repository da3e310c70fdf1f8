/**
 * Implements the tracker: an in-process Reggie (Jini's lookup service) and an HTTP server that shows the registrations
 * and serves the proxy jars. The caller starts and stops the tracker; the work is done by the
 * {@link org.gridspace.tracker.TrackerThreads}, by the threads of Reggie and JERI, and by a small pool for HTTP.
 *
 * <p>This package may import {@code org.gridspace.discovery}, {@code .common}, River and Netty, but never a server package.
 */
@NullMarked
package org.gridspace.tracker;

import org.jspecify.annotations.NullMarked;
