package org.gridspace.server.replication.peers;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Membership;
import org.jspecify.annotations.Nullable;

/**
 * How hosts speak with each other about their spaces: one more service at the port of Ratis, with the same keys. It works when a space has no
 * leader, and between hosts that have none in common. Thread-safe.
 */
public final class HostLine {
    private static final String SERVICE = "gridspace.Hosts";
    /** So long other hosts are waited for that are asked again anyway. */
    static final Duration BRIEFLY = Duration.ofSeconds(2);
    /** So long one that may never have been spoken with. */
    public static final Duration ACQUAINTANCE = Duration.ofSeconds(10);

    private static final MethodDescriptor<Greeting, Greeting> GREET = method("greet", Greeting.FORMAT, Greeting.FORMAT);
    private static final MethodDescriptor<Roster.Question, Roster> ROSTER =
            method("roster", Roster.Question.FORMAT, Roster.FORMAT);

    private final @Nullable HostTls tls;

    public HostLine(@Nullable HostTls tls) {
        HostNames.use();
        this.tls = tls;
    }

    /** For a command that asks once, with this process's keys. */
    static HostLine ofProcess() {
        Membership keys = Keys.ofProcess();
        if (keys != null && !keys.member().serves()) {
            throw new PolicyDenied(
                    keys.member() + " may not ask hosts about their replicas: that needs the role host or admin");
        }
        return new HostLine(keys == null ? null : new HostTls(keys));
    }

    private static <Q, A> MethodDescriptor<Q, A> method(String name, HostFormat<Q> question, HostFormat<A> answer) {
        return MethodDescriptor.newBuilder(question, answer)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
                .build();
    }

    /** What a question is answered with. */
    @FunctionalInterface
    public interface Answers<Q, A> {
        /** Throws what there is to say instead. */
        A to(Q question) throws IOException;
    }

    /** Answers others' questions with these, on threads of gRPC's. */
    public static GrpcServices.Customizer answering(
            Answers<Greeting, Greeting> greetings, Answers<Roster.Question, Roster> rosters) {
        ServerServiceDefinition service = ServerServiceDefinition.builder(SERVICE)
                .addMethod(GREET, ServerCalls.asyncUnaryCall((question, reply) -> answer(question, reply, greetings)))
                .addMethod(ROSTER, ServerCalls.asyncUnaryCall((question, reply) -> answer(question, reply, rosters)))
                .build();
        return (builder, types) -> types.contains(GrpcServices.Type.SERVER) ? builder.addService(service) : builder;
    }

    private static <Q, A> void answer(Q question, StreamObserver<A> reply, Answers<Q, A> answers) {
        try {
            reply.onNext(answers.to(question));
            reply.onCompleted();
        } catch (IOException e) {
            reply.onError(
                    Status.FAILED_PRECONDITION.withDescription(e.getMessage()).asRuntimeException());
        }
    }

    /**
     * Greets a host, and waits for its answer.
     *
     * @param address HOST:PORT
     * @throws IOException if there's none in time
     */
    public Greeting greet(String address, Greeting greeting, Duration patience) throws IOException {
        return ask(address, GREET, greeting, patience);
    }

    /** The same with a host that is asked again if it is too busy to answer soon. */
    public Greeting greet(String address, Greeting greeting) throws IOException {
        return greet(address, greeting, BRIEFLY);
    }

    /** Asks a leader who the members are, or to change them. */
    Roster roster(String address, Roster.Question question, Duration patience) throws IOException {
        return ask(address, ROSTER, question, patience);
    }

    private <Q, A> A ask(String address, MethodDescriptor<Q, A> method, Q question, Duration patience)
            throws IOException {
        ManagedChannel channel = open(address);
        try {
            return ClientCalls.blockingUnaryCall(
                    channel,
                    method,
                    CallOptions.DEFAULT.withDeadlineAfter(patience.toMillis(), TimeUnit.MILLISECONDS),
                    question);
        } catch (StatusRuntimeException e) {
            throw new IOException(reason(address, e.getStatus(), patience), e);
        } finally {
            channel.shutdownNow();
        }
    }

    private static String reason(String address, Status status, Duration patience) {
        return switch (status.getCode()) {
            case FAILED_PRECONDITION -> String.valueOf(status.getDescription());
            case UNAVAILABLE -> address + " doesn't answer";
            case DEADLINE_EXCEEDED -> address + " hasn't answered within " + patience.toSeconds() + " s";
            default -> address + " can't answer: " + status.getCode() + ", " + status.getDescription();
        };
    }

    private ManagedChannel open(String address) {
        var builder = NettyChannelBuilder.forTarget(address);
        return tls == null
                ? builder.usePlaintext().build()
                : builder.sslContext(GrpcUtil.buildSslContextForClient(tls.config()))
                        .build();
    }
}
