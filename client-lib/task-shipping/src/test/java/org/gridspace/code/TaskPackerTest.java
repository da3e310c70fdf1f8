package org.gridspace.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.Serializable;
import java.net.Socket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.spi.ToolProvider;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the jar of a task, and the messages for values that cannot be sent. */
class TaskPackerTest {
    private static final String HERE = TaskPackerTest.class.getName();

    private final Object notSerializable = new Thread();

    private record Job(Object db) implements GridCallable<String>, Serializable {
        @Override
        public String call() {
            return "" + db;
        }
    }

    private static PackedTask pack(Object task, Map<String, byte[]> resources) {
        return new TaskPacker(true).pack(task, TaskPackerTest.class, resources, BlobStore.NONE);
    }

    private static String refusal(Object task) {
        var refused = org.junit.jupiter.api.Assertions.assertThrows(
                IllegalArgumentException.class, () -> pack(task, Map.of()));
        return refused.getMessage();
    }

    @Test
    void pack_fieldThatIsNoData_isNamed() {
        assertThat(refusal(new Job(new Socket())))
                .startsWith("task " + HERE + "$Job cannot be sent to a worker")
                .contains("field `db` of " + HERE + "$Job holds a java.net.Socket", "open it in the task");
    }

    @Test
    void pack_deepField_isNamedWithItsPath() {
        var map = new HashMap<String, Object>(Map.of("left", new ArrayList<>(List.of("x", new Thread()))));

        assertThat(refusal(new Job(new Object[] {map})))
                .contains("a java.util.ArrayList contains a java.lang.Thread", "(db[0][left][1])");
    }

    @Test
    void pack_lambdaWithCapturedVariable_namesTheArgument() {
        int number = 3;
        var socket = new Socket();
        GridCallable<String> task = () -> "" + number + socket;

        assertThat(refusal(task))
                .startsWith("the task, the lambda in " + HERE + ".pack_lambdaWithCapturedVariable_namesTheArgument,")
                .contains("captured argument 2 of the lambda", "is a java.net.Socket");
    }

    @Test
    void pack_lambdaWithThis_saysSo() {
        GridCallable<Object> task = () -> notSerializable;

        assertThat(refusal(task))
                .contains("field `notSerializable` of " + HERE + " holds a java.lang.Thread")
                .contains("(this.notSerializable)");
    }

    @Test
    void pack_boundMethodReference_namesTheReceiver() {
        GridCallable<String> task = new Thread()::getName;

        assertThat(refusal(task))
                .contains("the receiver of the method reference java.lang.Thread::getName is a java.lang.Thread");
    }

    @Test
    void pack_anonymousClass_namesTheEnclosingInstance() {
        GridCallable<Object> task = new GridCallable<>() {
            @Override
            public Object call() {
                return notSerializable;
            }
        };

        assertThat(refusal(task)).contains("(this$0.notSerializable)");
    }

    @Test
    void pack_localVariableOfAnonymousClass_isNamed() {
        assertThat(refusal(anonymous(new Thread())))
                .contains("variable `thread`, captured by " + HERE + "$2, is a java.lang.Thread");
    }

    private static GridCallable<Object> anonymous(Thread thread) {
        return new GridCallable<>() {
            @Override
            public Object call() {
                return thread;
            }
        };
    }

    @Test
    void pack_valueInsideAJdkObject_namesTheFieldThatHoldsIt() {
        Object held = new java.util.concurrent.atomic.AtomicReference<>(new Thread());

        assertThat(refusal(new Job(held))).contains("field `db`", "AtomicReference that contains a java.lang.Thread");
    }

    @Test
    void pack_deeplyNestedValue_needsNoDeepStack() {
        List<Object> list = new ArrayList<>();
        for (int i = 0; i < 100_000; i++) {
            list = new ArrayList<>(List.of(list));
        }

        assertThat(pack(new Job(list), Map.of()).bytes()).hasSizeGreaterThan(100_000);
    }

    private static long numberOf(JobSpace space) {
        return space.taskNumber();
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    @Test
    void pack_taskThatPassesItsSpaceOn_usesItsStateOnlyIfALibraryGetsIt(@TempDir Path folder) throws Exception {
        Path helper = Files.writeString(
                folder.resolve("Helper.java"),
                "package com.vendor; public class Helper {"
                        + " public static void lock(org.gridspace.task.JobSpace space) { space.lock(\"x\").lock(); } }");
        Path task = Files.writeString(
                folder.resolve("Task.java"),
                "package net.program; public class Task implements Runnable, java.io.Serializable {"
                        + " public void run() { com.vendor.Helper.lock(org.gridspace.task.JobSpace.current()); } }");
        Path jar = folder.resolve("vendor-1.0.jar");
        Path program = folder.resolve("program");
        String library = folder.resolve("library").toString();
        String path = System.getProperty("java.class.path") + File.pathSeparator + library;
        run("javac", "-proc:none", "-cp", path, "-d", library, helper.toString());
        run("javac", "-proc:none", "-cp", path, "-d", program.toString(), task.toString());
        run("jar", "cf", jar.toString(), "-C", library, ".");
        GridCallable<Long> own = () -> numberOf(JobSpace.current());

        assertThat(pack(own, Map.of()).usesSpaceState()).isFalse();
        URL[] urls = {program.toUri().toURL(), jar.toUri().toURL()};
        try (var loader = new URLClassLoader(urls, TaskPackerTest.class.getClassLoader())) {
            Class<?> type = loader.loadClass("net.program.Task");
            PackedTask packed =
                    new TaskPacker(true).pack(type.getConstructor().newInstance(), type, Map.of(), BlobStore.NONE);
            assertThat(packed.usesSpaceState()).isTrue();
        }
    }

    @Test
    void pack_sameResourcesInAnotherOrder_givesTheSameJar() {
        var resources = new TreeMap<>(Map.of("a", new byte[] {1}, "b", new byte[] {2}));

        assertThat(pack(new Job(1), resources).code())
                .isEqualTo(pack(new Job(2), resources.descendingMap()).code());
    }

    @Test
    void pack_twoJobsInTurns_writesEachJarOnce() {
        var packer = new TaskPacker(true);
        Map<String, byte[]> one = Map.of("a", new byte[] {1});
        Map<String, byte[]> other = Map.of("a", new byte[] {2});
        CodeJar first = packer.pack(new Job(1), Job.class, one, BlobStore.NONE).code();

        assertThat(packer.pack(new Job(2), Job.class, other, BlobStore.NONE).code())
                .isNotEqualTo(first);
        assertThat(packer.pack(new Job(3), Job.class, one, BlobStore.NONE).code())
                .isSameAs(first);
    }

    @Test
    void pack_otherResources_givesAnotherJar() {
        assertThat(pack(new Job(1), Map.of("a", new byte[] {1})).code())
                .isNotEqualTo(pack(new Job(1), Map.of("a", new byte[] {2})).code());
    }

    @Test
    void codeJar_bytesOfAnotherHash_areRefused() {
        String hash = CodeJar.of(new byte[] {1}).sha256();

        assertThatThrownBy(() -> new CodeJar(hash, new byte[] {2}))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(hash);
    }
}
