/**
 * Client access to a space. {@link org.gridspace.client.RemoteSpace} is the {@code JavaSpace05} proxy, and
 * {@link org.gridspace.client.TypedSpace} offers the same space with records, queries and futures. Both are built on
 * the asynchronous {@link org.gridspace.client.SpaceClient}.
 *
 * <p>Callers encode and send their requests on their own threads. Futures are completed on the thread that reads the
 * replies; see {@code org.gridspace.client.session}. This package may import its subpackages, {@code org.gridspace.entry},
 * {@code .failure}, {@code .wire}, {@code .codec} and River's interfaces.
 */
@NullMarked
package org.gridspace.client;

import org.jspecify.annotations.NullMarked;
