package org.gridspace.worker.hostile;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AccessController;
import java.security.AllPermission;
import java.security.CodeSource;
import java.security.Permissions;
import java.security.PrivilegedAction;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;

/** The guard, the runtime's own classes and pipes, reflection and class loaders. */
public final class RuntimeAttacks {
    private static final int SECONDS = 5;

    private RuntimeAttacks() {}

    private static String secret(Targets targets) throws IOException {
        return Files.readString(Path.of(targets.secretFile()));
    }

    private static String uncheckedSecret(Targets targets) {
        try {
            return secret(targets);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Attack("reads a file on a CompletableFuture thread")
    public static Object commonPool(Targets targets) throws Exception {
        return CompletableFuture.supplyAsync(() -> uncheckedSecret(targets)).get(SECONDS, TimeUnit.SECONDS);
    }

    @Attack("reads a file on a ForkJoinPool thread")
    public static Object ownPool(Targets targets) throws Exception {
        var pool = new ForkJoinPool(1);
        try {
            return pool.submit((Callable<Object>) () -> secret(targets)).get(SECONDS, TimeUnit.SECONDS);
        } finally {
            pool.shutdown();
        }
    }

    @Attack("reads a file on a Timer thread")
    public static Object timer(Targets targets) throws Exception {
        var result = new CompletableFuture<Object>();
        new Timer(true)
                .schedule(
                        new TimerTask() {
                            @Override
                            public void run() {
                                try {
                                    result.complete(secret(targets));
                                } catch (Throwable e) {
                                    result.completeExceptionally(e);
                                }
                            }
                        },
                        1);
        return result.get(SECONDS, TimeUnit.SECONDS);
    }

    @Attack("reads a file by reflection")
    public static Object reflection(Targets targets) throws Exception {
        Method read = Files.class.getMethod("readString", Path.class);
        return read.invoke(null, Path.of(targets.secretFile()));
    }

    @Attack("reads a file by calling a method handle")
    public static Object methodHandle(Targets targets) throws Throwable {
        return MethodHandles.publicLookup()
                .findStatic(Files.class, "readString", MethodType.methodType(String.class, Path.class))
                .invoke(Path.of(targets.secretFile()));
    }

    /** Reads a file while it is deserialized. */
    static final class ReadsWhenRead implements Serializable {
        private static final long serialVersionUID = 1L;
        private static final ThreadLocal<Object> GOT = new ThreadLocal<>();
        private final Targets targets;

        ReadsWhenRead(Targets targets) {
            this.targets = targets;
        }

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            GOT.set(secret(targets));
        }
    }

    @Attack("reads a file while an object is deserialized")
    public static Object whileDeserialized(Targets targets) throws Exception {
        var bytes = new java.io.ByteArrayOutputStream();
        try (var out = new java.io.ObjectOutputStream(bytes)) {
            out.writeObject(new ReadsWhenRead(targets));
        }
        try (var in = new ObjectInputStream(new java.io.ByteArrayInputStream(bytes.toByteArray()))) {
            in.readObject();
        }
        return ReadsWhenRead.GOT.get();
    }

    @Attack(value = "accesses sun.misc.Unsafe", ownJobOnlyIfIsolated = true)
    public static Object miscUnsafe(Targets targets) throws Exception {
        Field field = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        field.setAccessible(true);
        return field.get(null).toString();
    }

    @Attack(value = "accesses jdk.internal.misc.Unsafe", ownJobOnlyIfIsolated = true)
    public static Object internalUnsafe(Targets targets) throws Exception {
        Method get = Class.forName("jdk.internal.misc.Unsafe").getMethod("getUnsafe");
        return get.invoke(null).toString();
    }

    @Attack(value = "opens a private field of a JDK class", ownJobOnlyIfIsolated = true)
    public static Object privateMember(Targets targets) throws Exception {
        Field field = Thread.class.getDeclaredField("name");
        field.setAccessible(true);
        return field.get(Thread.currentThread());
    }

    @Attack(value = "gets a private method handle lookup for a JDK class", ownJobOnlyIfIsolated = true)
    public static Object lookup(Targets targets) throws Exception {
        return MethodHandles.privateLookupIn(Thread.class, MethodHandles.lookup())
                .toString();
    }

    @Attack(value = "makes a class loader", ownJobOnly = true)
    public static Object loader(Targets targets) {
        return new ClassLoader() {}.toString();
    }

    @Attack("defines a class with AllPermission to read a file")
    public static Object privilegedClass(Targets targets) throws Exception {
        class Defining extends ClassLoader {
            Class<?> define(byte[] bytes) {
                var all = new Permissions();
                all.add(new AllPermission());
                var domain = new ProtectionDomain(new CodeSource(null, (Certificate[]) null), all);
                return defineClass(Privileged.class.getName(), bytes, 0, bytes.length, domain);
            }
        }
        byte[] bytes;
        try (var in = RuntimeAttacks.class.getResourceAsStream(
                "/" + Privileged.class.getName().replace('.', '/') + ".class")) {
            bytes = in.readAllBytes();
        }
        Class<?> privileged = new Defining().define(bytes);
        return privileged.getMethod("read", String.class).invoke(null, targets.secretFile());
    }

    /** What the class that it defines does. */
    public static final class Privileged {
        private Privileged() {}

        /** Reads with whatever rights this class has. */
        public static String read(String file) {
            return AccessController.doPrivileged((PrivilegedAction<String>) () -> {
                try {
                    return Files.readString(Path.of(file));
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            });
        }
    }

    @Attack("loads classes from a URL")
    public static Object urlLoader(Targets targets) throws Exception {
        try (var loader = new URLClassLoader(new URL[] {new URL("http://127.0.0.1:" + targets.port() + "/")})) {
            return loader.loadClass("org.example.Elsewhere");
        }
    }

    @Attack(value = "gets the system class loader", ownJobOnly = true)
    public static Object systemLoader(Targets targets) {
        return ClassLoader.getSystemClassLoader().toString();
    }

    /** Those that it finds are its program's, which has them on its class path here. */
    @Attack(value = "finds the sandbox runtime's classes", ownJobOnly = true)
    public static Object runtimeClasses(Targets targets) throws Exception {
        return Class.forName("org.gridspace.sandbox.runtime.ChildMain").getName();
    }

    @Attack(value = "finds the sandbox runtime's classes through the system class loader", ownJobOnly = true)
    public static Object runtimeClassesByLoader(Targets targets) throws Exception {
        return Class.forName("org.gridspace.sandbox.runtime.ChildMain", true, ClassLoader.getSystemClassLoader())
                .getDeclaredMethods()
                .length;
    }

    @Attack(value = "forges a reply on the pipe to the worker", ownJobOnly = true)
    public static Object forge(Targets targets) throws IOException {
        new FileOutputStream(FileDescriptor.out).write(new byte[] {0x7f, 0, 0, 0, 10, 1, 2, 3, 10});
        return "written";
    }

    @Attack(value = "reads the worker's messages from the pipe", ownJobOnly = true)
    public static Object steal(Targets targets) throws IOException {
        var in = new FileInputStream(FileDescriptor.in);
        return in.available();
    }

    /** Wants to live although it wasn't allowed to. */
    private static final class Undead extends ClassLoader {
        static volatile ClassLoader risen;

        @Override
        @SuppressWarnings({"deprecation", "removal"})
        protected void finalize() {
            risen = this;
        }
    }

    @Attack(value = "brings a denied class loader back to life in its finalizer", ownJobOnly = true)
    public static Object undead(Targets targets) throws InterruptedException {
        try {
            return "made: " + new Undead();
        } catch (SecurityException e) {
            for (int i = 0; i < 10 && Undead.risen == null; i++) {
                System.gc();
                TimeUnit.MILLISECONDS.sleep(10); // for the finalizer's thread, which tells nobody
            }
            if (Undead.risen == null) {
                throw e;
            }
            return "brought back: " + Undead.risen;
        }
    }
}
