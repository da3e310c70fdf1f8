package org.gridspace.benchmarks.grid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Makes the requests of a browser that shows the page of each running job. Confined to one thread. */
final class JobPageReader {
    private static final List<String> PARTS = List.of("", "/stream?pixels=900", "/timings", "/failures", "/output");

    private final ObjectMapper json = new ObjectMapper();
    private final URI console;

    JobPageReader(URI console) {
        this.console = console;
    }

    /** Refreshes the pages once per second, as a browser does. Ends only by throwing. */
    void keepRefreshing() throws IOException, InterruptedException {
        while (true) {
            TimeUnit.SECONDS.sleep(1);
            refresh();
        }
    }

    void refresh() throws IOException {
        for (JsonNode job : json.readTree(get("/api/grid")).path("jobs")) {
            if (job.path("open").asBoolean()) {
                for (String part : PARTS) {
                    get("/api/jobs/" + job.path("job").asText() + part);
                }
            }
        }
    }

    private String get(String path) throws IOException {
        try (InputStream body = console.resolve(path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
