/**
 * Lets others reach a host that only makes connections: a {@link org.gridspace.tracker.relay.Relay} lends it a port, and its {@link
 * org.gridspace.tracker.relay.RelayLine} fetches who comes there. TLS stays between client and host. Blocking threads of its own; imports keys, and nothing of
 * spaces or trackers. The messages are in docs/design/relay.md.
 */
@NullMarked
package org.gridspace.tracker.relay;

import org.jspecify.annotations.NullMarked;
