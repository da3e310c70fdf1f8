package org.gridspace.cli.system.console;

import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.keys.Identity;

/**
 * A service that splits one upload a second into pages, reads them in a second program, assembles them, and calls each tenant's
 * webhook in order. Each program has its own session. The methods and fields cause and mend faults.
 */
final class DocumentService implements AutoCloseable {
    private static final int PAGES = 2;
    private static final List<String> TENANTS = List.of("acme", "globex", "initech", "umbrella");
    private static final ConsumeOptions DAY = ConsumeOptions.builder()
            .retry(Retry.during(Duration.ofDays(1)))
            .threads(2)
            .build();

    private final SpaceAddress address;
    private final Callable<Identity> members;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger uploads = new AtomicInteger();
    private final Program api;
    private Program service;
    private Program reader;

    final AtomicInteger delivered = new AtomicInteger();
    volatile boolean isEndpointDown;
    volatile String unreadable = "";

    /** Runs once a second, after the usual upload. */
    volatile Runnable eachSecond = () -> {};

    record Upload(String id, String tenant, byte[] body) {}

    record Page(String doc, String tenant, int number, String state) {}

    record PageText(String doc, int number) {}

    record Assemble(String doc, String tenant) {}

    record Document(String id, String tenant) {}

    record Webhook(String tenant, String doc) {}

    record Cleanup(String doc) {}

    private final class Program implements AutoCloseable {
        private final SpaceClient client = SpaceClients.shared(address, members.call());
        private final TypedSpace space = SpaceClients.typed(client);
        private final List<EntryConsumer> consumers = new ArrayList<>();

        Program(String name) throws Exception {
            client.queries().introduceAs(name);
        }

        <T> Program consume(Query<T> query, EntryHandler<T> handler) {
            consumers.add(space.consume(query, DAY, handler));
            return this;
        }

        @Override
        public void close() {
            SpaceClients.drain(consumers);
            consumers.forEach(EntryConsumer::close);
            client.close();
        }
    }

    DocumentService(SpaceAddress address, Callable<Identity> members) throws Exception {
        this.address = address;
        this.members = members;
        api = new Program("api");
        service = service(false);
        reader = reader();
        allowWebhooks(Duration.ofMillis(333));
        var unused = timer.scheduleWithFixedDelay(this::tick, 0, 1, TimeUnit.SECONDS);
    }

    private Program service(boolean isBroken) throws Exception {
        var program = new Program("service");
        return program.consume(Query.of(Upload.class), upload -> split(upload, isBroken))
                .consume(Query.of(Page.class).where("state").is("DONE"), DocumentService::collect)
                .consume(
                        Query.of(Assemble.class),
                        job -> List.of(
                                new Document(job.doc, job.tenant),
                                new Webhook(job.tenant, job.doc),
                                new Cleanup(job.doc)))
                .consume(Query.of(Cleanup.class), done -> {
                    program.space.remove(Query.of(PageText.class).where("doc").is(done.doc));
                    return List.of();
                })
                .consume(Query.of(Webhook.class).oneAtATime("tenant"), hook -> send());
    }

    private Program reader() throws Exception {
        return new Program("ocr")
                .consume(
                        Query.of(Page.class).where("state").is("NEW"),
                        page -> List.of(new Page(page.doc, page.tenant, page.number, "DONE")));
    }

    private List<Page> split(Upload upload, boolean isBroken) {
        if (isBroken || upload.tenant.equals(unreadable)) {
            throw new IllegalArgumentException("unknown format of " + upload.id);
        }
        return IntStream.range(0, PAGES)
                .mapToObj(number -> new Page(upload.id, upload.tenant, number, "NEW"))
                .toList();
    }

    private static List<Object> collect(Page page) {
        return List.of(
                new PageText(page.doc, page.number),
                Write.of(new Assemble(page.doc, page.tenant))
                        .unless(Query.of(Page.class).where("doc").is(page.doc)));
    }

    private List<Object> send() throws ConnectException {
        if (isEndpointDown) {
            throw new ConnectException("Connection refused");
        }
        delivered.incrementAndGet();
        return List.of();
    }

    @SuppressWarnings(
            "checkstyle:IllegalCatch") // a space that is full or down refuses uploads, and the next one follows
    private void tick() {
        for (Runnable step :
                List.<Runnable>of(() -> upload(TENANTS.get(uploads.get() % TENANTS.size()), 1), eachSecond)) {
            try {
                step.run();
            } catch (RuntimeException e) {
                System.getLogger(getClass().getName()).log(System.Logger.Level.DEBUG, "An upload was refused", e);
            }
        }
    }

    TypedSpace space() {
        return api.space;
    }

    void upload(String tenant, int count) {
        space().writeAll(
                        Stream.generate(() -> new Upload("d-" + uploads.incrementAndGet(), tenant, new byte[2_000]))
                                .limit(count)
                                .toList(),
                        TypedSpace.FOREVER);
    }

    void allowWebhooks(Duration interval) {
        space().limit(Webhook.class, 1, interval);
    }

    /** Replaces the main program, with a gap in which none runs. */
    void deploy(boolean isBroken) throws Exception {
        service.close();
        service = service(isBroken);
    }

    void stopReader() {
        reader.close();
    }

    void startReader() throws Exception {
        reader = reader();
    }

    void retry(Class<?> type) {
        SpaceClients.retry(space(), type.getName());
    }

    @Override
    public void close() {
        timer.shutdownNow();
        List.of(service, reader, api).forEach(Program::close);
    }
}
