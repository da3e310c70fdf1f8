package org.gridspace.grid;

import java.time.Duration;
import java.util.List;
import org.gridspace.discovery.AddressRefused;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * How a program joins a grid: {@link Grid#connect(String, ConnectOptions)}. Immutable.
 *
 * {@snippet :
 * var options = ConnectOptions.builder().insecureNetwork(true).timeout(Duration.ofMinutes(2)).build();
 * Grid grid = Grid.connect("jini://10.0.0.1:4160/render", options);
 * }
 *
 * @param timeout how long to wait for the tracker, and for the space, which may only be starting; null: a minute, and 5 seconds for what isn't there
 * @param insecureNetwork whether the grid may be on another machine, although nothing is encrypted on the way there and whoever reaches a port may use it
 */
public record ConnectOptions(@Nullable Duration timeout, boolean insecureNetwork) {
    /** The system property that says {@link #insecureNetwork} for the whole program, by {@code true}. {@code gridspace run --insecure-network} sets it. */
    public static final String INSECURE_NETWORK = "gridspace.insecure-network";

    /** The usual time, and other machines only if {@value #INSECURE_NETWORK} is true. */
    public static ConnectOptions standard() {
        return builder().build();
    }

    /** Begins with the standard options. */
    public static Builder builder() {
        return new Builder();
    }

    /** Gathers options. Confined to one thread. */
    public static final class Builder {
        private @Nullable Duration timeout;
        private boolean insecureNetwork = Boolean.getBoolean(INSECURE_NETWORK);

        private Builder() {}

        /** Sets how long to wait for the tracker, and for the space, which may only be starting. */
        public Builder timeout(Duration limit) {
            timeout = limit;
            return this;
        }

        /** Says whether the grid may be on another machine, in a network that you trust: nothing is encrypted on the way there. */
        public Builder insecureNetwork(boolean allowed) {
            insecureNetwork = allowed;
            return this;
        }

        /** The options. */
        public ConnectOptions build() {
            return new ConnectOptions(timeout, insecureNetwork);
        }
    }

    /** With these trackers, or else those that answer by multicast. */
    GridNetwork network(List<TrackerAddress> trackers) {
        return new GridNetwork(trackers, GridNetwork.PUBLIC_GROUP, GridNetwork.LOOPBACK, insecureNetwork)
                .withPeers(List.of());
    }

    /** Whether members are known that could stand in for that tracker. */
    boolean remembers(GridAddress address) {
        try {
            GridNetwork network = network(address);
            return network.gossip().remembers(network);
        } catch (AddressRefused e) {
            return false;
        }
    }

    WaitLimit limit() {
        return timeout == null ? WaitLimit.standard() : WaitLimit.of(timeout);
    }

    /** The network around a tracker or a member: what this program exports itself stays on the loopback interface. */
    GridNetwork network(GridAddress address) {
        try {
            return address.isPeer()
                    ? GridNetwork.around(new HostPort(address.host(), address.port()), insecureNetwork)
                    : network(List.of(new TrackerAddress(address.host(), address.port())));
        } catch (AddressRefused e) {
            throw new AddressRefused(address.host()
                    + " is another machine, and nothing is encrypted on the way there. If you trust the"
                    + " network, start the program with -D"
                    + INSECURE_NETWORK
                    + "=true, or connect with ConnectOptions.builder().insecureNetwork(true).build();"
                    + " `gridspace run` takes --insecure-network. If the grid has keys: gridspace join HOST TOKEN");
        }
    }
}
