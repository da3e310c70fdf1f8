package org.gridspace.sandbox.runtime;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.jar.Manifest;
import org.gridspace.graph.KryoSerializers;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.travel.ClassPathListCodec;
import org.gridspace.travel.RewrittenClasses;
import org.gridspace.travel.TaskDataKey;
import org.gridspace.travel.WarningReceiver;
import org.gridspace.travel.allow.TaskCodeClasses;
import org.gridspace.travel.value.MutationDetector;
import org.gridspace.travel.value.PerProcessValueCache;
import org.jspecify.annotations.Nullable;

/**
 * Loads a job's classes from the job's jars or else from the program's class path. Thread-safe.
 */
final class JobClassLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    private final JobJar code;
    private final JobClassFiles files;
    private final LibraryClasses libraries = new LibraryClasses(this);
    private final TaskApiClassLoader exposed;
    private final ProtectionDomain domain;
    /** Null if the program has no shared objects. */
    private final @Nullable JobClassWeaver woven;

    private final WarningReceiver warnings;
    private final WithheldAccessReporter withheld;
    private final AccessAdvisor advisor;

    private final TaskDataGuard guard;

    private final boolean hasQuorum;
    private final boolean allowsLocalChanges;
    private final PerProcessValueCache processValues;

    private volatile @Nullable String lastInvalidClass;

    /** @param taskDataKey null if the job does not trust this worker */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // The warnings are part of the task's own output.
    JobClassLoader(
            JobJar code,
            URL[] program,
            ProtectionDomain domain,
            TaskApiClassLoader parent,
            byte @Nullable [] taskDataKey) {
        super("job", program, parent);
        this.exposed = parent;
        this.processValues = new PerProcessValueCache(new BroadcastValueReader(this, parent.door()), false);
        this.code = code;
        this.files = new JobClassFiles(code);
        this.domain = domain;
        this.warnings = code.entry(WarningReceiver.FAILS_FILE) == null
                ? WarningReceiver.showing(System.err::println) // the stream as it is before a task can replace it
                : WarningReceiver.failing();
        this.withheld = new WithheldAccessReporter(code, program, warnings);
        this.advisor = new AccessAdvisor(warnings, domain.getPermissions());
        this.woven = code.entry(ClassPathListCodec.SHARES) == null ? null : new JobClassWeaver(this);
        this.hasQuorum = code.entry(TaskDataKey.QUORUM_FILE) != null;
        this.allowsLocalChanges = code.entry(MutationDetector.ALLOWED_FILE) != null;
        EnvironmentApplier.setAssertions(code, this);
        this.guard = TaskDataGuard.of(code, this, taskDataKey);
    }

    /** Applies the job's environment variables and serializers to this process. */
    void install() throws IOException {
        ReportingEnvironment.install(code, this);
        byte[] serializers = code.entry(KryoSerializers.FILE);
        if (serializers != null) {
            ObjectGraph.replaceInProcess(KryoSerializers.of(serializers, this));
        }
    }

    /** Adds another jar of the job, or returns false if its tasks need another process. */
    boolean add(JobJar jar) {
        byte[] named = jar.entry(TaskCodeClasses.FILE);
        if (named == null || hasFailedInitializer() || !files.add(jar)) {
            return false;
        }
        guard.add(TaskCodeClasses.decode(named));
        libraries.forget();
        return true;
    }

    /** Such a class is unusable in this process, even for a task that ships its fields. */
    private boolean hasFailedInitializer() {
        try {
            for (String name : files.initializedClasses()) {
                Class.forName(name.replace('/', '.'), true, this);
            }
            return false;
        } catch (ClassNotFoundException | LinkageError e) {
            return true;
        }
    }

    /** Returns whether a class whose fields a task ships has run its original initializer for an earlier task. */
    boolean hasInitializedItself(Class<?> type) {
        return files.initializedClasses().contains(type.getName().replace('.', '/'));
    }

    LibraryClasses libraries() {
        return libraries;
    }

    TaskDataGuard guard() {
        return guard;
    }

    boolean hasQuorum() {
        return hasQuorum;
    }

    /** Returns whether the job's tasks may change their copies of values. */
    boolean allowsLocalChanges() {
        return allowsLocalChanges;
    }

    /** Returns the hooks with which results and exceptions are written. */
    TaskDataGuard resultHooks() {
        return guard;
    }

    /** Returns the callback for reading the graphs of trusted writers. */
    ReadHooks readHooks() {
        return guard.skippedHooks();
    }

    PerProcessValueCache processValues() {
        return processValues;
    }

    /** Returns the receiver of the warnings of the job's tasks, on any thread. */
    WarningReceiver warnings() {
        return warnings;
    }

    WithheldAccessReporter withheld() {
        return withheld;
    }

    AccessAdvisor advisor() {
        return advisor;
    }

    /** Returns whether the job uses shared objects. */
    boolean usesSharedObjects() {
        return exposed.usesSharedObjects();
    }

    /** Returns the name of the last class whose bytes the JVM rejected, or null if there is none. */
    @Nullable
    String lastInvalidClass() {
        return lastInvalidClass;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String path = name.replace('.', '/') + ".class";
        byte[] bytes = files.load(path);
        try {
            boolean isWatched = advisor.watchesCalls() && guard.isInProgramPackage(name);
            if (woven != null || isWatched) {
                return findWoven(name, path, bytes, isWatched);
            }
            return bytes == null ? super.findClass(name) : defineFromJar(name, path, bytes);
        } catch (LinkageError e) {
            lastInvalidClass = name;
            throw e;
        }
    }

    /** A class that replaces one of the class path keeps that class's code source, signers and package attributes. */
    private Class<?> defineFromJar(String name, String path, byte[] bytes) {
        CodeSource source = findOriginal(name, path);
        return source == null
                ? defineClass(name, bytes, 0, bytes.length, domain)
                : defineClass(name, bytes, 0, bytes.length, source);
    }

    /** Defines the package of a class on the class path, and returns the class's source, or null if it is not there. */
    private @Nullable CodeSource findOriginal(String name, String path) {
        String packageName = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        URL url = super.findResource(path);
        if (url == null) {
            return null;
        }
        try {
            if (url.getProtocol().equals("file")) {
                URL directory = new URL(url, "./" + "../".repeat(path.split("/", -1).length - 1));
                return new CodeSource(directory, (CodeSigner[]) null);
            }
            var jar = (JarURLConnection) url.openConnection();
            try (InputStream in = jar.getInputStream()) {
                in.transferTo(OutputStream.nullOutputStream()); // The signers are known only afterwards.
                Manifest manifest = jar.getManifest();
                if (manifest != null && !packageName.isEmpty() && getDefinedPackage(packageName) == null) {
                    definePackage(packageName, manifest, jar.getJarFileURL());
                }
                return new CodeSource(jar.getJarFileURL(), jar.getJarEntry().getCodeSigners());
            }
        } catch (IOException | IllegalArgumentException e) {
            return null; // The file is unreadable, or another thread has just defined the package.
        }
    }

    private Class<?> findWoven(String name, String path, byte @Nullable [] bytes, boolean isWatched)
            throws ClassNotFoundException {
        if (bytes != null) {
            return defineFromJar(name, path, weave(bytes, isWatched));
        }
        URL url = super.findResource(path);
        if (url == null) {
            throw new ClassNotFoundException(name);
        }
        byte[] original = JobClassWeaver.read(url, path);
        byte[] wovenBytes = weave(original, isWatched);
        return wovenBytes == original ? super.findClass(name) : defineFromJar(name, path, wovenBytes);
    }

    private byte[] weave(byte[] classFile, boolean isWatched) {
        byte[] shared = woven == null ? classFile : woven.weave(classFile);
        return isWatched ? FileCalls.watch(shared, advisor) : shared;
    }

    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        if (name.startsWith(RewrittenClasses.INITIALIZE)) {
            return files.choosesOriginalInitializer(name.substring(RewrittenClasses.INITIALIZE.length()))
                    ? InputStream.nullInputStream()
                    : null;
        }
        byte[] bytes = files.entry(name);
        return bytes == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(bytes);
    }

    @Override
    public @Nullable URL findResource(String name) {
        if (code.entry(name) != null) {
            return urlOf(name);
        }
        URL found = super.findResource(name);
        withheld.resourceRequested(name, found != null);
        return found;
    }

    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        List<URL> all = new ArrayList<>();
        if (code.entry(name) != null) {
            all.add(urlOf(name));
        }
        all.addAll(Collections.list(super.findResources(name)));
        if (code.entry(name) == null) {
            withheld.resourceRequested(name, !all.isEmpty());
        }
        return Collections.enumeration(all);
    }

    /** Creates the URL of a jar entry. A URL with a custom handler requires a permission that the job may not have. */
    private @Nullable URL urlOf(String name) {
        try {
            return code.url(name);
        } catch (IOException e) {
            return null;
        }
    }
}
