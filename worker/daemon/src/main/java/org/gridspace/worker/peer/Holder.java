package org.gridspace.worker.peer;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.UUID;
import org.gridspace.job.ChunkHolderEntry;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Another worker that offers chunks, according to its entry in the space. Immutable.
 *
 * @param member the name of the worker's member, or null in a grid without credentials
 */
record Holder(@Nullable String member, InetSocketAddress address, UUID ticket) {
    /** Validates an entry, whose content is untrusted. Never looks up a host name. */
    static Optional<Holder> of(ChunkHolderEntry entry, boolean isSecured, PeerAddresses addresses) {
        if (entry.address == null || entry.port == null || entry.ticket == null || isSecured && entry.member == null) {
            return Optional.empty();
        }
        try {
            InetAddress address = InetAddress.getByAddress(entry.address);
            return addresses.mayConnect(address, entry.port)
                    ? Optional.of(new Holder(
                            isSecured ? entry.member : null, new InetSocketAddress(address, entry.port), entry.ticket))
                    : Optional.empty();
        } catch (UnknownHostException wrongLength) {
            return Optional.empty();
        }
    }

    /** Returns who is responsible for the worker: its member or, without credentials, its machine. */
    String party() {
        return member == null ? address.getAddress().getHostAddress() : member;
    }

    /** Returns {@code NAME at HOST:PORT}, which identifies the worker whatever its ticket is. */
    String name() {
        String place = HostPort.text(address.getAddress().getHostAddress(), address.getPort());
        return member == null ? place : member + " at " + place;
    }

    /** Omits the ticket. */
    @Override
    public String toString() {
        return name();
    }
}
