package org.gridspace.cli.system.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.cli.system.KeyFolders;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Machines;
import org.gridspace.keys.Role;
import org.gridspace.testkit.LiveDirectoryReader;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands from {@code docs/operations/security.md} on simulated machines. */
class OpenNetworkIT {
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the program reports to the test on standard output
    private static final String JINI_PROGRAM = """
            import net.jini.core.discovery.LookupLocator;
            import net.jini.core.lookup.ServiceTemplate;
            import net.jini.space.JavaSpace;

            public class Plain {
                public static class Word implements net.jini.core.entry.Entry { public String text = "through TLS"; }

                public static void main(String[] args) throws Exception {
                    var space = (JavaSpace) new LookupLocator("10.0.0.1", 4160, new org.gridspace.keys.GridSockets())
                            .getRegistrar().lookup(new ServiceTemplate(null, new Class<?>[] {JavaSpace.class}, null));
                    space.write(new Word(), null, 60_000);
                    System.out.println(((Word) space.take(new Word(), null, 0)).text);
                }
            }
            """;

    @TempDir
    private Path folder;

    private final Machines machines = new Machines();
    private final List<Launched> all = new ArrayList<>();
    private final Map<String, List<String>> machineOf = new HashMap<>();

    @BeforeEach
    void layCables() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can make networks");
        List<String> first = machines.add();
        List<String> second = machines.add();
        List<String> third = machines.add();
        List<String> behind = machines.add();
        Machines.bridge(first, "lan", "10.0.0.1");
        Machines.plug(first, "lan", second, "10.0.0.2");
        Machines.plug(first, "lan", third, "10.0.0.3");
        Machines.hide(third, behind);
        machineOf.putAll(Map.of(
                "admin", first, "box", second, "attic", third, "ada", behind, "spare", third, "shed", second, "nobody",
                behind));
    }

    @AfterEach
    void stop() {
        all.forEach(Launched::close);
        machines.close();
    }

    private Launched start(String member, String line) {
        Launched launched = Launched.asMember(folder.resolve(member), machineOf.get(member), line.split(" "));
        all.add(launched);
        return launched;
    }

    private List<String> run(String member, String line) throws InterruptedException {
        Launched launched = start(member, line);
        assertThat(launched.awaitExit(Launched.LONGEST))
                .as("%s: %s", line, launched.err())
                .isZero();
        return launched.out();
    }

    private void assertDenied(String member, String line, String words) throws InterruptedException {
        Launched launched = start(member, line);
        assertThat(launched.awaitExit(Launched.LONGEST))
                .as("%s: %s", line, launched.err())
                .isEqualTo(6);
        assertThat(String.join("\n", launched.err())).contains(words);
    }

    private void join(String name, Role role) throws Exception {
        new KeyFolders(folder).join(name, Set.of(role), new HostPort("10.0.0.1", 4160));
    }

    @Test
    void machines_fromNothing_renderAPictureAndKeepOthersOut() throws Exception {
        run("admin", "keys init lab");
        start("admin", "tracker --host 10.0.0.1").awaitReady();
        String line = run("admin", "keys issue box --role host").get(0);
        assertThat(line).startsWith("gridspace join 10.0.0.1 gs1.").hasSizeLessThanOrEqualTo(80);
        assertThat(run("box", line.substring("gridspace ".length())).get(0)).startsWith("joined lab as box (host)");
        join("attic", Role.WORKER);
        join("ada", Role.USER);
        start("box", "space render --host 10.0.0.2").awaitReady();
        start("attic", "worker --policy " + Launched.DIST.resolve("policy/worker.policy"))
                .awaitReady();

        run("ada", "run raytracer --space render -- --width 120 --height 90 --round 0 --out small.png");
        assertThat(folder.resolve("small.png")).isNotEmptyFile();
        Files.writeString(folder.resolve("Plain.java"), JINI_PROGRAM);
        assertThat(run("ada", "run Plain.java")).containsExactly("through TLS");

        assertThat(start("admin", "console --host 10.0.0.1").awaitReady()).endsWith("https://10.0.0.1:8470");
        assertThat(run("ada", "console --link")).singleElement().asString().startsWith("https://10.0.0.1:8470/#k=");
        assertThat(new KeyFolders(folder).authority().own().certificate().getSubjectAlternativeNames())
                .contains(List.of(7, "10.0.0.1"));

        Files.writeString(
                folder.resolve("rights"),
                "\ufeffada read write take notify transactions *\r\n",
                StandardCharsets.UTF_16LE);
        assertThat(run("admin", "access render rights")).containsExactly("ada read write take notify transactions *");
        assertDenied("ada", "run primes", "lacks the right 'submit-jobs'");
        assertDenied("ada", "backup render copy", "lacks the right 'administer'");
        assertDenied("attic", "why render", "lacks the right 'read'");
        assertDenied("nobody", "peers --tracker 10.0.0.1 --insecure-network", "gridspace join HOST TOKEN");
    }

    @Test
    void hostThatFollows_revoked_isReplacedAndHearsNothingMore() throws Exception {
        new KeyFolders(folder).found();
        for (String host : List.of("box", "attic", "shed", "spare")) {
            join(host, Role.HOST);
        }
        start("admin", "tracker --host 10.0.0.1").awaitReady();
        Launched revoked = start("attic", "space a --host 10.0.0.3 --data attic-data --durability async");
        revoked.awaitReady();
        start("shed", "space b --host 10.0.0.2 --data shed-data --durability async")
                .awaitReady();
        start("box", "space render --host 10.0.0.2 --data box-data --durability async --replicas 3")
                .awaitReady();
        await().atMost(Launched.LONGEST)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> replicas().matches("(?s)(.*follows){2}.*"));

        join("ada", Role.USER);
        assertThat(run("ada", "stats render")).noneMatch(line -> line.contains("is not responding"));

        new KeyFolders(folder).authority().revoke("attic");
        start("spare", "space c --host 10.0.0.3 --data spare-data --durability async")
                .awaitReady();
        await().atMost(Launched.LONGEST)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> replicas().matches("(?s)(?!.*\na ).*\nc [^\n]*follows.*"));

        run("admin", "write render Secret text=string:after-the-revocation");
        await().ignoreException(NoSuchFileException.class).until(() -> holds("spare-data", "after-the-revocation"));
        assertThat(holds("attic-data", "after-the-revocation")).isFalse();
    }

    private String replicas() throws InterruptedException {
        Launched asked = start("admin", "replicas render");
        asked.awaitExit(Launched.LONGEST);
        return String.join("\n", asked.out());
    }

    private boolean holds(String data, String text) throws IOException {
        for (Path file : LiveDirectoryReader.files(folder.resolve(data))) {
            if (file.getFileName().toString().startsWith("log_")
                    && Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                return true;
            }
        }
        return false;
    }
}
