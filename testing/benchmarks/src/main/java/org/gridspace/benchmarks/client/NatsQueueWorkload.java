package org.gridspace.benchmarks.client;

import io.nats.client.Connection;
import io.nats.client.ConsumerContext;
import io.nats.client.FetchConsumer;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.PushSubscribeOptions;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;

/**
 * Uses two NATS JetStream streams and a durable pull consumer, each in files and with three replicas. The client
 * fetches items ahead of the handlers. A handler publishes the result, waits until it is stored, and acknowledges the
 * item without waiting. If the setting {@code pipelined} is 1, the handler does not wait at all, and a callback
 * acknowledges the item. A result and its acknowledgment are not atomic. Needs jnats on the class path. Confined to one
 * thread.
 */
final class NatsQueueWorkload extends QueueWorkload {
    private static final String WORK = "work";
    private static final String DONE = "done";
    private static final int REPLICAS = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final long POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final JetStream streams;
    private final JetStreamManagement management;
    private final ConsumerContext consumer;

    private NatsQueueWorkload(Connection connection) throws IOException, JetStreamApiException {
        streams = connection.jetStream();
        management = connection.jetStreamManagement();
        consumer = awaitConsumer();
    }

    /** Runs the workload on a new connection. */
    static Map<MeasuredQuantity, Double> measure(ServerEndpoint server, WorkloadRequest request) throws Exception {
        Connection connection = Nats.connect(server.address().toString());
        try {
            return new NatsQueueWorkload(connection).run(server, request);
        } finally {
            connection.close();
        }
    }

    /** Creates the streams and the consumer if they are missing. A new cluster refuses this until it has a leader. */
    private ConsumerContext awaitConsumer() throws IOException, JetStreamApiException {
        long start = System.nanoTime();
        while (true) {
            try {
                for (String name : List.of(WORK, DONE)) {
                    management.addStream(StreamConfiguration.builder()
                            .name(name)
                            .subjects(name)
                            .storageType(StorageType.File)
                            .replicas(REPLICAS)
                            .build());
                }
                return streams.getStreamContext(WORK)
                        .createOrUpdateConsumer(ConsumerConfiguration.builder()
                                .durable("handlers")
                                .ackPolicy(AckPolicy.Explicit)
                                .ackWait(TIMEOUT)
                                .build());
            } catch (IOException | JetStreamApiException e) {
                if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                    throw e;
                }
                LockSupport.parkNanos(POLL_INTERVAL_NANOS);
            }
        }
    }

    @Override
    void add(ServerEndpoint server, int first, List<String> items) throws Exception {
        await(items.stream()
                .map(item -> streams.publishAsync(WORK, item.getBytes(StandardCharsets.US_ASCII)))
                .toList());
    }

    @Override
    long drain(ServerEndpoint server, WorkloadRequest request) throws Exception {
        int count = request.getInt("count");
        boolean pipelined = request.get("pipelined") == 1;
        ExecutorService handlers = Executors.newFixedThreadPool(request.getInt("threads"));
        try {
            long start = System.nanoTime();
            FetchConsumer items = consumer.fetchMessages(count);
            List<CompletableFuture<Void>> handled = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                Message item = items.nextMessage();
                while (item == null
                        && System.nanoTime() - start < TIMEOUT.toNanos()) { // a change of leader ends a fetch
                    items = consumer.fetchMessages(count - i);
                    item = items.nextMessage();
                }
                handled.add(
                        CompletableFuture.completedFuture(Objects.requireNonNull(item, "timed out waiting for an item"))
                                .thenComposeAsync(each -> handle(each, pipelined), handlers));
            }
            await(handled);
            while (consumer.getConsumerInfo().getNumAckPending() > 0) {
                if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                    throw new IllegalStateException("timed out waiting for NATS to record the acknowledgments");
                }
            }
            return System.nanoTime() - start;
        } finally {
            handlers.shutdownNow();
        }
    }

    private CompletableFuture<Void> handle(Message item, boolean pipelined) {
        CompletableFuture<Void> acknowledged =
                streams.publishAsync(DONE, item.getData()).thenRun(item::ack);
        if (!pipelined) {
            acknowledged.join();
        }
        return acknowledged;
    }

    @Override
    List<String> takeResults(ServerEndpoint server) throws Exception {
        long count = management.getStreamInfo(DONE).getStreamState().getMsgCount();
        JetStreamSubscription done = streams.subscribe(
                DONE, PushSubscribeOptions.builder().ordered(true).build());
        List<String> results = new ArrayList<>();
        while (results.size() < count) {
            Message result = Objects.requireNonNull(done.nextMessage(TIMEOUT), "timed out waiting for a result");
            results.add(new String(result.getData(), StandardCharsets.US_ASCII));
        }
        management.deleteConsumer(DONE, done.getConsumerName());
        management.purgeStream(WORK);
        management.purgeStream(DONE);
        return results;
    }

    private static void await(List<? extends CompletableFuture<?>> futures) throws Exception {
        CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
}
