package org.gridspace.server.replication.peers;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ResumableX509ExtendedTrustManager;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.keys.Tls;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Provides mutual TLS between hosts, for Ratis and for {@link HostRpc}. Both sides must be grid members that are
 * allowed to act as hosts. When a member is revoked, nothing more is sent on its existing connections, and its messages
 * are rejected. Thread-safe.
 */
public final class HostTls implements ServerInterceptor {
    private final MemberCredentials keys;
    private final GrpcTlsConfig config;
    private final Map<SSLEngine, Member> connections = Collections.synchronizedMap(new WeakHashMap<>());
    private final Map<HostPort, Member> membersByAddress = new ConcurrentHashMap<>();

    /** Creates the TLS configuration for the given credentials, and subscribes to their revocation updates. */
    public HostTls(MemberCredentials keys) {
        this.keys = keys;
        this.config = GrpcTlsConfig.newBuilder()
                .setKeyManager(keys.keyManager())
                .setTrustManager(new Trust(this::check))
                .setMutualTls(true)
                .setSslProvider(SslProvider.JDK)
                .setProtocols(Tls.PROTOCOL)
                .build();
        keys.onRevocation(this::closeRevokedConnections);
    }

    /** A trust manager that Netty also calls for resumed sessions. */
    private static final class Trust extends Tls.VerifyingTrustManager implements ResumableX509ExtendedTrustManager {
        Trust(Tls.PeerVerifier check) {
            super(check);
        }

        @Override
        public void resumeClientTrusted(X509Certificate[] chain, SSLEngine engine) throws CertificateException {
            check(chain, engine, false);
        }

        @Override
        public void resumeServerTrusted(X509Certificate[] chain, SSLEngine engine) throws CertificateException {
            check(chain, engine, true);
        }
    }

    private void check(X509Certificate[] chain, @Nullable SSLEngine engine, boolean isServer) throws NotAdmitted {
        Member member = keys.admitServer(chain[0]);
        if (engine != null) {
            connections.put(engine, member);
            if (isServer && engine.getPeerHost() != null) {
                membersByAddress.put(new HostPort(engine.getPeerHost(), engine.getPeerPort()), member);
            }
        }
        if (keys.isRevoked(member)) { // revoked since it was admitted above
            throw MemberCredentials.revocationOf(member);
        }
    }

    private void closeRevokedConnections() {
        List<SSLEngine> theirs = new ArrayList<>();
        connections.forEach((engine, member) -> {
            if (keys.isRevoked(member)) {
                theirs.add(engine);
            }
        });
        theirs.forEach(SSLEngine::closeOutbound);
    }

    /** Returns the TLS configuration for Ratis and gRPC. */
    public GrpcTlsConfig config() {
        return config;
    }

    /** Returns the member that last responded at the given {@code HOST:PORT}, or null if none has. */
    public @Nullable Member memberAt(String address) {
        return membersByAddress.get(HostPort.parse(address));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        SSLSession session = Objects.requireNonNull(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
        Member member;
        try {
            member = keys.stillAdmitted(session);
        } catch (NotAdmitted e) {
            call.close(Status.PERMISSION_DENIED.withDescription(e.getMessage()), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onMessage(Q message) {
                if (keys.isRevoked(member)) {
                    throw Status.PERMISSION_DENIED
                            .withDescription(member.name() + " is revoked")
                            .asRuntimeException();
                }
                super.onMessage(message);
            }
        };
    }
}
