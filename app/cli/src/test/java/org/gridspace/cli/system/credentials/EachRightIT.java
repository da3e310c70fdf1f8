package org.gridspace.cli.system.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.gridspace.cli.system.KeyFolders;
import org.gridspace.cli.system.Launched;
import org.gridspace.keys.Role;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests each access right on a secured loopback grid, by revoking one right after another from a member. */
class EachRightIT {
    @TempDir
    private Path folder;

    private final List<Launched> all = new ArrayList<>();

    @AfterEach
    void stop() {
        all.forEach(Launched::close);
    }

    private Launched start(String member, String line) {
        Launched launched = Launched.asMember(folder.resolve(member), List.of(), line.split(" "));
        all.add(launched);
        return launched;
    }

    private static int status(HttpClient browser, HttpRequest request) {
        return browser.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .join()
                .statusCode();
    }

    @Test
    void eachRight_takenAwayAlone_failsExactlyItsOperationsEverywhere() throws Exception {
        var keys = new KeyFolders(folder);
        keys.found();
        String ready = String.join(
                " ", start("admin", "tracker --port 0 --http 0 --groups rights").awaitReady());
        URI tracker = URI.create(ready.replaceAll(".*(jini://\\S+).*", "$1"));
        var place = new HostPort(tracker.getHost(), tracker.getPort());
        keys.join("ada", Set.of(Role.USER, Role.ADMIN), place);
        keys.join("attic", Set.of(Role.WORKER), place);
        String options = " --tracker " + tracker.getAuthority();
        List.of(
                        start("admin", "space render" + options),
                        start("admin", "console --http 0" + options),
                        start("attic", "worker --slots 1 --policy " + Launched.DIST.resolve("policy/worker.policy")))
                .forEach(Launched::awaitReady);

        Launched ada = Launched.programAs(folder.resolve("ada"), EachRight.class, tracker.getAuthority());
        all.add(ada);
        assertThat(ada.awaitExit(Launched.LONGEST)).as("%s", ada.err()).isZero();
        assertThat(ada.out())
                .as("%s", ada.err())
                .containsExactly(
                        "replicate:",
                        "read: task, counter, read, write, take, page, page-write, page-take",
                        "write: task, counter, lock, write, page-write",
                        "take: task, take, page-take",
                        "notify: watch",
                        "transactions:",
                        "submit-jobs: task",
                        "run-jobs:",
                        "read-jobs:");

        await().atMost(Launched.LONGEST).until(() -> {
            Launched shares = start("admin", "shares" + options);
            shares.awaitExit(Launched.LONGEST);
            return shares.out().stream().anyMatch(line -> line.matches("\\w{8} of attic +ada +1 .*"));
        });

        Launched asked = start("attic", "console --link");
        assertThat(asked.awaitExit(Launched.LONGEST)).isZero();
        URI link = URI.create(asked.out().get(0));
        HttpClient browser =
                HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
        HttpRequest look =
                HttpRequest.newBuilder(link.resolve("/api/spaces/render")).build();
        HttpRequest unlock = HttpRequest.newBuilder(link.resolve("/api/unlock"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"key\":\"" + link.getFragment().substring(2) + "\"}"))
                .build();
        assertThat(Stream.of(look, unlock, unlock, look).map(request -> status(browser, request)))
                .containsExactly(403, 200, 403, 200);

        keys.authority().revoke("attic");
        await().until(() -> status(browser, look) == 403);

        Launched revoked = start("attic", "worker");
        assertThat(revoked.awaitExit(Launched.LONGEST)).isEqualTo(6);
        assertThat(revoked.err()).anyMatch(line -> line.contains("attic is revoked"));
    }
}
