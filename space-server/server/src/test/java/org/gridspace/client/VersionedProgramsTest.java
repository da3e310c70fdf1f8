package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import javax.tools.ToolProvider;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests two versions of a program that use one space, before and after its entry classes gained a field. Each version
 * loads its own classes, including those of the client library.
 */
class VersionedProgramsTest {
    private static final String CLASS_PATH =
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));

    private static final String PROGRAM = """
            package shop;

            import java.time.Duration;
            import java.util.*;
            import java.util.concurrent.*;
            import java.util.function.UnaryOperator;
            import net.jini.core.entry.Entry;
            import net.jini.space.MatchSet;
            import org.gridspace.client.*;

            public class Program implements UnaryOperator<String>, AutoCloseable {
                private final RemoteSpace space;
                private final TypedSpace typed;
                private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

                public Program(String host, Integer port, UUID id) {
                    space = new RemoteSpace(new SpaceAddress(host, port, id, "shop"));
                    typed = TypedSpace.of(space);
                }

                /** A verb and fields of an order, or an amount. */
                public String apply(String request) {
                    Thread thread = Thread.currentThread();
                    ClassLoader before = thread.getContextClassLoader();
                    thread.setContextClassLoader(Program.class.getClassLoader());
                    String[] words = request.split(" ");
                    try {
                        switch (words[0]) {
                            case "write": space.write(order(words), null, Long.MAX_VALUE); return "";
                            case "take": return text(space.take(order(words), null, 20_000));
                            case "takeIfExists": return text(space.takeIfExists(order(words), null, 0));
                            case "contents":
                                var all = new StringJoiner("; ");
                                MatchSet set = space.contents(List.of(order(words)), null, 60_000, 1_000);
                                for (Entry next = set.next(); next != null; next = set.next()) all.add(text(next));
                                return all.toString();
                            case "listen": typed.watch(Query.of(Order.class), order -> heard.add(text(order))); return "";
                            case "heard": return heard.poll(20, TimeUnit.SECONDS);
                            case "writePart": typed.write(Part.of(Integer.parseInt(words[1])), TypedSpace.FOREVER); return "";
                            case "takePart": return typed.take(Query.of(Part.class).where("amount").atLeast(0), Duration.ZERO).toString();
                            default: throw new IllegalArgumentException(request);
                        }
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    } finally {
                        thread.setContextClassLoader(before);
                    }
                }

                private static Order order(String[] words) throws Exception {
                    var order = new Order();
                    for (int i = 1; i < words.length; i++) {
                        String[] field = words[i].split("=");
                        Order.class.getField(field[0]).set(order, field[1]);
                    }
                    return order;
                }

                private static String text(Object order) {
                    if (order == null) return "nothing";
                    var text = new StringJoiner(" ");
                    for (String name : List.of("customer", "id", "priority")) {
                        try {
                            text.add(name + "=" + Order.class.getField(name).get(order));
                        } catch (ReflectiveOperationException e) {
                            text.add("no " + name);
                        }
                    }
                    return text.toString();
                }

                public void close() throws Exception {
                    space.client().close();
                }
            }
            """;

    private static final String ORDER = """
            package shop;

            public class Order implements net.jini.core.entry.Entry {
                public String customer, id%s;
            }
            """;

    @TempDir
    private static Path directory;

    private final List<AutoCloseable> open = new ArrayList<>();
    private SpaceServer server;
    private UnaryOperator<String> old;
    private UnaryOperator<String> renewed;

    @BeforeEach
    void start() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("shop", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        open.add(server);
        old = program("old", "", "record Part(int amount) { static Part of(int n) { return new Part(n); } }");
        renewed = program(
                "new",
                ", priority",
                "record Part(int amount, long weight, String note) { static Part of(int n) { return new Part(n, 7, \"new\"); } }");
    }

    @AfterEach
    void stop() throws Exception {
        for (int i = open.size() - 1; i >= 0; i--) {
            open.get(i).close();
        }
    }

    @SuppressWarnings("unchecked")
    private UnaryOperator<String> program(String name, String fields, String part) throws Exception {
        Path classes = directory.resolve(name);
        if (Files.notExists(classes)) {
            Path sources = Files.createDirectories(directory.resolve(name + "-sources"));
            List<String> arguments = new ArrayList<>(List.of(
                    "-d", Files.createDirectories(classes).toString(), "-cp", CLASS_PATH, "-proc:none", "-nowarn"));
            arguments.add(
                    Files.writeString(sources.resolve("Program.java"), PROGRAM).toString());
            arguments.add(Files.writeString(sources.resolve("Order.java"), ORDER.formatted(fields))
                    .toString());
            arguments.add(Files.writeString(sources.resolve("Part.java"), "package shop; " + part)
                    .toString());
            assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                    .isZero();
        }
        List<URL> urls = new ArrayList<>(List.of(classes.toUri().toURL()));
        for (String element : CLASS_PATH.split(File.pathSeparator)) {
            urls.add(Path.of(element).toUri().toURL());
        }
        var loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        open.add(loader);
        SpaceAddress address = server.address();
        Object program = loader.loadClass("shop.Program")
                .getConstructor(String.class, Integer.class, UUID.class)
                .newInstance(address.host(), address.port(), address.spaceId());
        open.add((AutoCloseable) program);
        return (UnaryOperator<String>) program;
    }

    @Test
    void programs_ofBothVersions_findEachOthersEntries() {
        old.apply("write customer=ada id=1");
        renewed.apply("write customer=ada id=2 priority=high");
        assertThat(renewed.apply("contents customer=ada"))
                .isEqualTo("customer=ada id=1 priority=null; customer=ada id=2 priority=high");
        assertThat(old.apply("contents")).isEqualTo("customer=ada id=1 no priority; customer=ada id=2 no priority");
        assertThat(renewed.apply("takeIfExists id=1 priority=high")).isEqualTo("nothing");
        assertThat(renewed.apply("take id=1")).isEqualTo("customer=ada id=1 priority=null");
        assertThat(old.apply("take id=2")).isEqualTo("customer=ada id=2 no priority");
    }

    @Test
    void listener_ofTheOldProgram_hearsOfNewEntries() {
        old.apply("listen");
        renewed.apply("write customer=bob id=3 priority=low");
        assertThat(old.apply("heard")).isEqualTo("customer=bob id=3 no priority");
    }

    @Test
    void queries_withOrder_goThroughRecordsOfBothVersions() {
        old.apply("writePart 2");
        renewed.apply("writePart 1");
        renewed.apply("writePart 3");
        assertThat(renewed.apply("takePart")).isEqualTo("Optional[Part[amount=1, weight=7, note=new]]");
        assertThat(renewed.apply("takePart")).isEqualTo("Optional[Part[amount=2, weight=0, note=null]]");
        assertThatThrownBy(() -> old.apply("takePart")).hasMessageContainingAll("[note, weight]", "@RemovedFields");
        assertThat(renewed.apply("takePart")).isEqualTo("Optional[Part[amount=3, weight=7, note=new]]");
    }
}
