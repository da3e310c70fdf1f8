package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.StateMachine;
import org.gridspace.server.replication.disk.HostDirectory;
import org.gridspace.server.replication.peers.HostTls;
import org.gridspace.server.replication.ratis.LeadershipVerifier;
import org.gridspace.server.replication.ratis.LeadershipVerifyingRpc;
import org.gridspace.server.replication.ratis.PeerAddressUpdater;
import org.gridspace.server.replication.ratis.RatisSideEffectDisabler;
import org.jspecify.annotations.Nullable;

/** Builds, starts and stops the Ratis server of a host, and adds and removes its Raft groups. Thread-safe. */
final class RatisServer {
    // Logging configurations may use this name.
    private static final Logger LOG = System.getLogger(RatisServer.class.getName());

    /** Ratis waits without a limit for its gRPC server, which in rare cases never terminates. */
    private static final long CLOSE_TIMEOUT_MILLIS = 30_000;

    private final RaftProperties properties;
    private final Parameters parameters = new Parameters();
    private final LeadershipVerifyingRpc.VerifierRegistry proofs = new LeadershipVerifyingRpc.VerifierRegistry();
    private final RaftServer server;

    /** Builds the server on an empty directory; otherwise Ratis would open every group before it has been checked. */
    RatisServer(
            RaftHostConfig config,
            HostDirectory directory,
            int port,
            @Nullable HostTls tls,
            GrpcServices.Customizer services,
            StateMachine.Registry machines)
            throws IOException {
        properties = RaftSettings.of(
                config, directory.groups(), port, directory.disk().measure().size());
        LeadershipVerifyingRpc.listen(parameters, proofs);
        if (tls != null) {
            GrpcConfigKeys.TLS.setConf(parameters, tls.config());
        }
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, services);
        RatisSideEffectDisabler.disableSystemExit();
        Path none = config.directory().resolve("none");
        Files.createDirectories(none);
        RaftServerConfigKeys.setStorageDir(properties, List.of(none.toFile()));
        server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(directory.id()))
                .setStateMachineRegistry(machines)
                .setProperties(properties)
                .setParameters(parameters)
                .build();
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(directory.groups().toFile()));
    }

    void start() throws IOException {
        server.start();
        RatisSideEffectDisabler.stopPauseMonitor(server);
    }

    /** Opens the group of a space. {@code peers} is empty unless the group is new. */
    RaftClientReply addGroup(UUID space, RaftPeer[] peers, long call) throws IOException {
        RaftGroup group = RaftGroup.valueOf(RaftGroupId.valueOf(space), peers);
        return server.groupManagement(
                GroupManagementRequest.newAdd(ClientId.randomId(), server.getId(), call, group, false));
    }

    /** Closes the group of a space, and keeps its files. */
    void removeGroup(UUID space, long call) throws IOException {
        server.groupManagement(GroupManagementRequest.newRemove(
                ClientId.randomId(), server.getId(), call, RaftGroupId.valueOf(space), false, false));
    }

    void removeVerifier(UUID space) {
        proofs.remove(RaftGroupId.valueOf(space));
    }

    RaftServer server() {
        return server;
    }

    PeerAddressUpdater proxies() {
        return new PeerAddressUpdater(server);
    }

    RaftProperties properties() {
        return properties;
    }

    Parameters parameters() {
        return parameters;
    }

    LeadershipVerifier proof(RaftGroupId group) {
        return proofs.of(group);
    }

    /** Closes the server, and returns whether it has shut down cleanly. */
    boolean shutDown() {
        try {
            TimedCloser.close(server, CLOSE_TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "the Raft server did not shut down cleanly; its logs are checked at the next start",
                    e);
            return false;
        }
    }
}
