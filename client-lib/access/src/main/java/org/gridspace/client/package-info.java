/**
 * A program's way into a space: {@link org.gridspace.client.RemoteSpace} is the {@code JavaSpace05} proxy,
 * {@link org.gridspace.client.TypedSpace} the same for records and futures, {@link org.gridspace.client.SpaceClient} what asks the space beneath both.
 * Callers encode and write their requests on their own threads; futures are completed on the thread that reads the replies, see
 * {@code org.gridspace.client.session}. May import that package, {@code org.gridspace.entry}, {@code .failure}, {@code .wire}, {@code .codec} and River's
 * interfaces.
 */
@NullMarked
package org.gridspace.client;

import org.jspecify.annotations.NullMarked;
