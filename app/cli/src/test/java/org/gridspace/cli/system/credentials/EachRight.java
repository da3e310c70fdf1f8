package org.gridspace.cli.system.credentials;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import net.jini.core.entry.Entry;
import org.gridspace.access.Right;
import org.gridspace.cli.Ran;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClient;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.GridSearch;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridLock;
import org.gridspace.grid.JobOptions;
import org.gridspace.insight.Question;
import org.gridspace.task.GridCallable;

/**
 * Revokes each access right in turn from the user who runs this program, and prints which operations then fail in the
 * grid API, shared objects, the command line and the console. A failure that does not name the right is printed in
 * full. Run it as the administrator {@code ada}, with a tracker's address as the argument.
 */
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // a standalone program
public final class EachRight {
    private static final String SPACE = "render";
    private static final String WORD = Word.class.getName();

    private final HttpClient browser =
            HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
    private final String uri;
    private final URI link = URI.create(command("console --link").strip());

    /** The entry that this program writes and takes. */
    public static class Word implements Entry {
        private static final long serialVersionUID = 1L;

        public String text = "word";
    }

    private interface Deed {
        void on(Grid grid) throws Exception;
    }

    private EachRight(String tracker) {
        uri = "jini://" + tracker + "/" + SPACE;
    }

    public static void main(String[] args) throws Exception {
        var program = new EachRight(args[0]);
        program.post("/api/unlock", "{\"key\":\"" + program.link.getFragment().substring(2) + "\"}");
        program.without(Right.REPLICATE);
        for (Right right : EnumSet.complementOf(EnumSet.of(Right.REPLICATE, Right.ADMINISTER))) {
            program.without(right);
        }
        System.exit(0);
    }

    private Map<String, Deed> deeds(long entry) {
        var deeds = new LinkedHashMap<String, Deed>();
        deeds.put("task", grid -> {
            try (GridExecutor pool =
                    grid.executor("one", JobOptions.builder().anyWorker().build())) {
                pool.submit((GridCallable<Integer>) () -> 1).get(1, TimeUnit.MINUTES);
            }
        });
        deeds.put("counter", grid -> grid.atomicLong("counter").incrementAndGet());
        deeds.put("lock", grid -> {
            GridLock lock = grid.lock("lock");
            lock.lock();
            lock.unlock();
        });
        deeds.put("read", grid -> command("read render " + WORD));
        deeds.put("write", grid -> command("write render " + WORD + " text=string:typed"));
        deeds.put("take", grid -> command("take render " + WORD + " text=string:word"));
        deeds.put("watch", grid -> new RemoteSpace(address()).notify(new Word(), null, event -> {}, 1_000, null));
        deeds.put("page", grid -> post("/api/spaces/render/entries", "{}"));
        deeds.put("page-write", grid -> post("/api/spaces/render/write", "{\"class\":\"" + WORD + "\"}"));
        deeds.put("page-take", grid -> post("/api/spaces/render/entries/" + entry + "/take", "{}"));
        return deeds;
    }

    private SpaceAddress address() throws InterruptedException {
        var network = new GridNetwork(
                List.of(TrackerAddress.parse(URI.create(uri).getAuthority())),
                List.of(""),
                GridNetwork.LOOPBACK,
                false);
        try (GridSearch search = GridSearch.open(network, WaitLimit.standard())) {
            return search.space(SPACE).address();
        }
    }

    private void without(Right missing) throws Exception {
        allow("everything");
        long entry;
        try (SpaceClient client = SpaceClient.connect(address())) {
            client.write(new Word(), 600_000).get();
            client.write(new Word(), 600_000).get();
            entry = client.queries()
                    .look(new Question.Figures(), org.gridspace.insight.Answer.Figures.class)
                    .get()
                    .lastEntry();
        }
        // The right run-jobs would also allow transferring large values, and none of these operations needs it.
        allow(EnumSet.complementOf(EnumSet.of(missing, Right.RUN_JOBS)).stream()
                .map(Right::toString)
                .collect(Collectors.joining(" ")));
        var failed = new ArrayList<String>();
        deeds(entry).forEach((name, deed) -> {
            String failure = failureOf(deed);
            if (!failure.isEmpty()) {
                failed.add(failure.contains("lacks the right '" + missing + "'") ? name : name + " " + failure);
            }
        });
        System.out.println((missing + ": " + String.join(", ", failed)).strip());
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // any exception is printed
    private String failureOf(Deed deed) {
        try (Grid grid = Grid.connect(uri)) {
            deed.on(grid);
            return "";
        } catch (Exception e) {
            return e.toString();
        }
    }

    private static void allow(String rights) throws IOException {
        Path file =
                Files.writeString(Path.of("rights"), "admin everything *\nattic everything *\nada " + rights + " *");
        command("access render " + file);
    }

    private static String command(String line) {
        Ran ran = Ran.gridspace(line.split(" "));
        if (ran.exitCode() != 0) {
            throw new IllegalStateException(
                    ran.exitCode() == 6
                            ? ran.err()
                            : "exit code " + ran.exitCode() + " of " + line
                                    + ran.err().replace('\'', '"'));
        }
        return ran.out();
    }

    private void post(String path, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(link.resolve(path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = browser.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(response.statusCode() == 403 ? response.body() : "status " + response.statusCode());
        }
    }
}
