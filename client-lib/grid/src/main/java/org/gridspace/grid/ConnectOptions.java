package org.gridspace.grid;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.gridspace.annotation.PublicApi;
import org.gridspace.discovery.AddressRefused;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.grid.space.GridAddress;
import org.gridspace.keys.Identity;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Options for connecting to a grid with {@link Grid#connect(String, ConnectOptions)}. Immutable.
 *
 * <pre>{@code
 * var options = ConnectOptions.builder().insecureNetwork(true).timeout(Duration.ofMinutes(2)).build();
 * Grid grid = Grid.connect("jini://10.0.0.1:4160/render", options);
 * }</pre>
 */
@PublicApi
public final class ConnectOptions {
    /**
     * The system property that, if set to {@code true}, makes {@link #insecureNetwork} the default for the whole
     * program. {@code gridspace run --insecure-network} sets it.
     */
    public static final String INSECURE_NETWORK = "gridspace.insecure-network";

    private final @Nullable Duration timeout;
    private final boolean insecureNetwork;
    private final @Nullable Path credentials;

    private ConnectOptions(Builder builder) {
        timeout = builder.timeout;
        insecureNetwork = builder.insecureNetwork;
        credentials = builder.credentials;
    }

    /**
     * Returns the default options: the default timeout, and unencrypted connections to other machines only if the
     * system property {@value #INSECURE_NETWORK} is true.
     */
    public static ConnectOptions standard() {
        return builder().build();
    }

    /** Returns a builder that is initialized with the default options. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns how long to wait for the tracker and the space, or null for the {@linkplain Builder#timeout default}. */
    public @Nullable Duration timeout() {
        return timeout;
    }

    /** Returns whether unencrypted connections to a grid on another machine are allowed. */
    public boolean insecureNetwork() {
        return insecureNetwork;
    }

    /** Returns the directory with the credentials of the member to connect as, or null for the default credentials. */
    public @Nullable Path credentials() {
        return credentials;
    }

    /** Builds {@link ConnectOptions}. Confined to one thread. */
    public static final class Builder {
        private @Nullable Duration timeout;
        private boolean insecureNetwork = Boolean.getBoolean(INSECURE_NETWORK);

        private @Nullable Path credentials;

        private Builder() {}

        /**
         * Sets how long to wait for the tracker and the space, which may still be starting. The default is 5 seconds
         * for a tracker or space that is absent, 15 seconds for one that does not respond at all, and one minute for
         * one that is slow.
         *
         * @param limit the maximum time to wait
         * @return this builder
         */
        public Builder timeout(Duration limit) {
            timeout = limit;
            return this;
        }

        /**
         * Sets whether to allow unencrypted connections to a grid on another machine. Allow this only in a network that
         * you trust. The default is the value of the system property {@value ConnectOptions#INSECURE_NETWORK}.
         *
         * @param allowed whether such connections are allowed
         * @return this builder
         */
        public Builder insecureNetwork(boolean allowed) {
            insecureNetwork = allowed;
            return this;
        }

        /**
         * Sets the member to connect as. One program can connect as several members, of the same grid or of different
         * grids. The connections are always encrypted, whatever {@link #insecureNetwork} allows, and connecting fails
         * with {@link org.gridspace.failure.PolicyDenied} if the directory has no usable credentials. The default is the
         * directory named by the system property {@code gridspace.keys} or the environment variable
         * {@code GRIDSPACE_KEYS}, or else {@code ~/.gridspace/keys}.
         *
         * @param directory a directory that {@code gridspace join} or {@code gridspace keys issue} has written
         * @return this builder
         */
        public Builder credentials(Path directory) {
            credentials = Objects.requireNonNull(directory, "directory must not be null");
            return this;
        }

        /** Returns the options that have been set. */
        public ConnectOptions build() {
            return new ConnectOptions(this);
        }
    }

    /** Loads the credentials that these options select. */
    Identity identity() {
        return credentials == null ? ProcessCredentials.forNetwork(insecureNetwork) : Identity.load(credentials);
    }

    private boolean isUnencrypted() {
        return insecureNetwork && credentials == null;
    }

    /** Returns the network settings for the given trackers, or for multicast discovery if the list is empty. */
    GridNetwork network(List<TrackerAddress> trackers, Identity identity) {
        return new GridNetwork(trackers, GridNetwork.PUBLIC_GROUP, GridNetwork.LOOPBACK, isUnencrypted(), identity)
                .withPeers(List.of());
    }

    /** Returns whether grid members are known that can be contacted instead of the tracker at the given address. */
    boolean hasKnownPeers(GridAddress address) {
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

    /**
     * Returns the network settings for the address of a tracker or member. Objects that this program exports stay on
     * the loopback interface.
     */
    GridNetwork network(GridAddress address) {
        try {
            return address.isPeer()
                    ? GridNetwork.around(new HostPort(address.host(), address.port()), isUnencrypted(), identity())
                    : network(List.of(new TrackerAddress(address.host(), address.port())), identity());
        } catch (AddressRefused e) {
            throw new AddressRefused(address.host()
                    + " is another machine, and the connection would not be encrypted. If"
                    + " you trust the network, start the program with -D" + INSECURE_NETWORK + "=true, or connect with"
                    + " ConnectOptions.builder().insecureNetwork(true).build(); `gridspace run` accepts"
                    + " --insecure-network. If the grid uses credentials, run: gridspace join HOST TOKEN");
        }
    }
}
