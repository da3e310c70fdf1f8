package org.gridspace.cli.system.storage;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the requests that build indexes and locks, on a host whose heap is full of small entries. */
class FullHeapQueriesIT {
    private static final String CLASS_PATH =
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));

    @TempDir
    Path folder;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<ClassLoader> versions = new ArrayList<>();
    private final List<Object> programs = new ArrayList<>();
    private KeptGrid grid;

    @BeforeEach
    void start() throws Exception {
        grid = new KeptGrid(folder);
        open.push(grid);
        for (String more : List.of("", ", String note", ", String address, String note")) {
            Path classes = Files.createDirectory(folder.resolve("version" + versions.size()));
            Path source = Files.writeString(
                    classes.resolve("Order.java"),
                    "package shop; public record Order(String customer, int number, int cents" + more + ") {}");
            assertThat(ToolProvider.getSystemJavaCompiler()
                            .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString()))
                    .isZero();
            List<URL> urls = new ArrayList<>(List.of(classes.toUri().toURL()));
            for (String element : CLASS_PATH.split(File.pathSeparator, -1)) {
                urls.add(Path.of(element).toUri().toURL());
            }
            var loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
            open.push(loader);
            versions.add(loader);
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    /** Starts the host, and a program for each version. */
    private Launched host() throws Exception {
        String data = grid.data("shop").toString();
        Launched host = grid.add(Launched.gridspaceIn(
                folder,
                List.of("-Xmx96m"),
                "space",
                "shop",
                "--tracker",
                grid.tracker(),
                "--data",
                data,
                "--durability",
                "async"));
        host.awaitReady();
        SpaceAddress address = ((RemoteSpace) grid.find("shop")).address();
        for (ClassLoader version : versions) {
            Object program = version.loadClass(OrderProgram.class.getName())
                    .getConstructors()[0]
                    .newInstance(address.host(), address.port(), address.spaceId());
            programs.add(program);
            open.push((AutoCloseable) program);
        }
        return host;
    }

    private void restart(Launched host) throws Exception {
        for (Object program : programs) {
            call(program, "close");
        }
        programs.clear();
        host.kill();
        host();
    }

    /** Calls a method of an {@link OrderProgram}. */
    private static Object call(Object program, String name, Object... arguments) throws Exception {
        Method method = Stream.of(program.getClass().getMethods())
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow();
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(program.getClass().getClassLoader());
        try {
            return method.invoke(program, arguments);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Writes orders of all versions until the space is full, and returns their number. */
    private int fill() throws Exception {
        int batches = 0;
        while ((boolean) call(programs.get(batches % programs.size()), "write", batches * OrderProgram.BATCH)) {
            batches++;
        }
        assertThat(batches * OrderProgram.BATCH).isGreaterThan(200_000);
        return batches * OrderProgram.BATCH;
    }

    @Test
    void host_filledWithOneGroupPerEntry_answersQueriesOfThreeVersions_startsAgain_andDrains() throws Exception {
        Launched first = host();
        int orders = fill();
        for (Object program : programs) {
            call(program, "query", orders);
        }

        restart(first);

        for (Object program : programs) {
            call(program, "query", orders);
        }
        var left = new CountDownLatch(orders);
        var consumers = new ArrayList<AutoCloseable>();
        for (Object program : programs) {
            consumers.add((AutoCloseable) call(program, "consume", left));
        }
        consumers.forEach(open::push);
        assertThat(left.await(3, MINUTES)).as("%s", consumers).isTrue();
        await().until(() -> call(programs.get(0), "count").equals(0L));
    }

    @Test
    void transaction_thatTakesAllOfAFullSpace_isRefusedInTime_andSmallerOnesDrainIt() throws Exception {
        Launched first = host();
        int orders = fill();

        call(programs.get(0), "takeTooMuch");
        restart(first);

        assertThat(call(programs.get(0), "drain")).isEqualTo(orders);
    }
}
