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
import org.gridspace.keys.Membership;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.keys.Tls;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * TLS among hosts, for Ratis and for the {@link HostLine}: both sides are members that may be hosts. One that is revoked is sent nothing more on the
 * connections that it has, and nothing that it sends is heard. Thread-safe.
 */
public final class HostTls implements ServerInterceptor {
    private final Membership keys;
    private final GrpcTlsConfig config;
    private final Map<SSLEngine, Member> connections = Collections.synchronizedMap(new WeakHashMap<>());
    private final Map<HostPort, Member> met = new ConcurrentHashMap<>();

    /** With these keys, for as long as they are used. */
    public HostTls(Membership keys) {
        this.keys = keys;
        this.config = GrpcTlsConfig.newBuilder()
                .setKeyManager(keys.keyManager())
                .setTrustManager(new Trust(this::check))
                .setMutualTls(true)
                .setSslProvider(SslProvider.JDK)
                .setProtocols(Tls.PROTOCOL)
                .build();
        keys.onRevocation(this::cutOff);
    }

    /** Netty asks such a one in resumed sessions, too. */
    private static final class Trust extends Tls.Trust implements ResumableX509ExtendedTrustManager {
        Trust(Tls.Check check) {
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
                met.put(new HostPort(engine.getPeerHost(), engine.getPeerPort()), member);
            }
        }
        if (keys.isRevoked(member)) { // meanwhile
            throw Membership.revocationOf(member);
        }
    }

    private void cutOff() {
        List<SSLEngine> theirs = new ArrayList<>();
        connections.forEach((engine, member) -> {
            if (keys.isRevoked(member)) {
                theirs.add(engine);
            }
        });
        theirs.forEach(SSLEngine::closeOutbound);
    }

    /** For Ratis and gRPC. */
    public GrpcTlsConfig config() {
        return config;
    }

    /** Who has last answered at an address, HOST:PORT; null if nobody has. */
    public @Nullable Member memberAt(String address) {
        return met.get(HostPort.parse(address));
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
