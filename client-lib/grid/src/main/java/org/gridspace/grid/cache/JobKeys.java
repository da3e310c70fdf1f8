package org.gridspace.grid.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.gridspace.cache.CacheSettings;
import org.gridspace.cache.KeyHistory;
import org.gridspace.code.ProgramJvm;
import org.gridspace.code.TaskDigester;
import org.gridspace.code.TaskDigester.Kind;
import org.gridspace.code.ValueDigest;
import org.gridspace.code.digest.Digest;
import org.gridspace.code.digest.FileDigests;
import org.gridspace.code.digest.NamedFiles;
import org.gridspace.code.digest.NotCacheableException;
import org.gridspace.code.digest.ProgramCode;
import org.gridspace.grid.state.JobContext;
import org.gridspace.grid.state.JobSettings;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.submit.JobEntryWriter;
import org.gridspace.grid.upload.ClassPathContent;
import org.gridspace.grid.upload.UploadedJars;
import org.gridspace.job.Scheduling;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.travel.EnvironmentStamp;
import org.gridspace.travel.ProgramEnvironment;
import org.jspecify.annotations.Nullable;

/** Makes the keys of one job's results from their code, values and settings, and tells what has changed since the last run. Thread-safe. */
public final class JobKeys {
    /** Must change whenever equal keys might stand for other results. */
    private static final int FORMAT = 1;

    private static final String CODE = "the program's code";
    private static final FileDigests FILES = new FileDigests();

    private final JobSettings options;
    private final CacheSettings settings;
    private final JobEntryWriter writer;
    private final UploadedJars jars;
    private final KeyHistory history;
    private final CacheReport report;
    private final TaskDigester digester = new TaskDigester();

    private final Map<Kind, Code> codes = Collections.synchronizedMap(new WeakHashMap<>());

    @GuardedBy("this")
    private final Map<List<URL>, ProgramCode> programs = new HashMap<>();

    @GuardedBy("this")
    private final Set<Digest> marks = new HashSet<>();

    @GuardedBy("this")
    private @Nullable Map<String, Digest> fixedSettings;

    @GuardedBy("this")
    private @Nullable NotCacheableException unreadable;

    private volatile @Nullable Environment environment;

    private record Environment(EnvironmentStamp stamp, Digest digest) {}

    /**
     * @param namedFiles the files that string constants in the code name, which a library may open
     * @param refusal why such tasks are not cached, or null if they are
     */
    private record Code(
            Digest digest,
            List<Path> namedFiles,
            boolean usesTaskNumber,
            @Nullable String refusal) {}

    /**
     * A task, a function or an element.
     *
     * @param usesTaskNumber whether its key must be completed with the number of the task
     */
    record Described(TaskKey key, ValueDigest values, boolean usesTaskNumber) {}

    JobKeys(JobContext job, CacheSettings settings, JobEntryWriter writer, KeyHistory history, CacheReport report) {
        this.options = job.options();

        this.settings = settings;
        this.writer = writer;
        this.jars = writer.uploadedJars();
        this.history = history;
        this.report = report;
    }

    /**
     * Runs an action that makes keys. It gives no warnings, because a task that is sent gives them.
     *
     * @throws NotCacheableException also if the task cannot be serialized
     */
    <T> T with(Class<?> program, Function<Pass, T> action) {
        try {
            return writer.quietly(() -> action.apply(new Pass(digester.begin(program, namedFiles()))));
        } catch (IllegalArgumentException | HeapFailure e) {
            throw new NotCacheableException("holds a value that cannot be compared: " + e.getMessage());
        }
    }

    /** Like {@link #with(Class, Function)}, for a task. The first one fixes the job's inputs, whether or not it gets a key. */
    public <T> T with(TaskFuture<?> future, Function<Pass, T> action) {
        Digest settingsNow = environment(future);
        return with(future.program(), pass -> {
            pass.environment = settingsNow;
            return action.apply(pass);
        });
    }

    /** Returns a function that settles each key once, and reads each path once; see {@link TaskKey#settled}. */
    public UnaryOperator<TaskKey> settler() {
        Function<Path, Digest> now = contentsNow();
        Map<TaskKey, Object> done = new IdentityHashMap<>(2);
        return key -> {
            Object settled = key.paths().isEmpty()
                    ? key
                    : done.computeIfAbsent(key, unused -> {
                        try {
                            return key.settled(now);
                        } catch (NotCacheableException e) {
                            return e;
                        }
                    });
            if (settled instanceof NotCacheableException refusal) {
                throw refusal;
            }
            return (TaskKey) settled;
        };
    }

    /** Returns a function that reads the present content of each path once. */
    private static Function<Path, Digest> contentsNow() {
        Map<Path, Digest> read = new HashMap<>();
        return path -> read.computeIfAbsent(path, FILES::of);
    }

    /** Makes the keys of one task, or of one batch of elements. Confined to one thread. */
    public final class Pass {
        private final TaskDigester.Pass values;
        private final Function<Path, Digest> contents = contentsNow();
        private Digest environment = Digest.NONE;

        private Pass(TaskDigester.Pass values) {
            this.values = values;
        }

        TaskDigester.Pass values() {
            return values;
        }

        /**
         * Describes a task, or a function.
         *
         * @param root holds the function
         * @param element the element for whose classes the key is meant, if any
         */
        Described ofTask(Object root, Object function, TaskFuture<?> future, @Nullable ValueDigest element) {
            TaskDigester.Task task = values.ofTask(root, function, element);
            Code code = codes.get(task.kind());
            code = code != null ? code : codeOf(task.kind(), function, future, values);
            if (code.refusal != null) {
                throw new NotCacheableException(code.refusal);
            }
            Digest all = new Digest.Builder()
                    .add(environment)
                    .add(code.digest)
                    .add(task.values().digest())
                    .build();
            return new Described(keyOf(all, task.values(), code.namedFiles), task.values(), code.usesTaskNumber);
        }

        Described ofElement(@Nullable Object element) {
            ValueDigest value = values.ofValue(settings.rules().keyOf(element));
            return new Described(keyOf(value.digest(), value, List.of()), value, false);
        }

        private TaskKey keyOf(Digest digest, ValueDigest value, List<Path> more) {
            if (value.holdsAddress() && settings.dataVersion() == null) {
                throw new NotCacheableException(withAdvice("holds a URL"));
            }
            jars.classNames().addAll(value.libraryClasses());
            if (value.paths().isEmpty() && value.files().isEmpty() && more.isEmpty()) {
                return new TaskKey(digest, List.of());
            }
            List<TaskKey.PathContent> paths = Stream.concat(value.paths().stream(), more.stream())
                    .map(path -> new TaskKey.PathContent(path, contents.apply(path)))
                    .toList();
            Map<String, Digest> parts = new TreeMap<>();
            value.files().forEach((name, content) -> parts.put("the GridFile " + name, content));
            paths.stream()
                    .filter(each -> !each.content().equals(Digest.NONE))
                    .forEach(each -> parts.put(each.path().toString(), each.content()));
            report.onChangedValues(history.changesIn(parts));
            return new TaskKey(digest, paths);
        }
    }

    private static String withAdvice(String access) {
        return access + ", and the cache cannot see that data. Let the task capture a GridFile or a Path,"
                + " or vouch for the data with the job option cache(name, dataVersion)";
    }

    private synchronized Code codeOf(Kind kind, Object function, TaskFuture<?> future, TaskDigester.Pass values) {
        Code code = codes.get(kind);
        if (code == null) {
            Optional<String> access = settings.dataVersion() == null ? kind.outsideAccess() : Optional.empty();
            code = access.isPresent()
                    ? new Code(Digest.NONE, List.of(), false, withAdvice(access.get()))
                    : new Code(identify(kind, future), filesNamedIn(kind), kind.usesTaskNumber(), null);
            codes.put(kind, code);
            report.onChangedValues(
                    access.isPresent() ? List.of() : history.changesIn(values.variablesOf(function, kind)));
        }
        return code;
    }

    /** A job with a data version vouches for the files that strings name. */
    private NamedFiles namedFiles() {
        return new NamedFiles(settings.dataVersion() == null);
    }

    private List<Path> filesNamedIn(Kind kind) {
        NamedFiles files = namedFiles();
        return kind.strings().stream()
                .sorted()
                .flatMap(text -> files.of(text).stream())
                .toList();
    }

    @GuardedBy("this")
    private Digest identify(Kind kind, TaskFuture<?> future) {
        writer.fixCode(future); // so that the tasks that run later get what is hashed now
        Map<String, byte[]> unlisted = kind.unlistedClasses();
        ProgramCode.Selection code = programOf(future).select(kind.lambdas(), unlisted.values());
        jars.classNames().addAll(kind.namedClasses());
        unlisted.keySet()
                .forEach(path ->
                        jars.classNames().add(path.replaceFirst("\\.class$", "").replace('/', '.')));
        Digest held = Digest.of(kind.heldClasses().toString());
        List<Digest> codeMarks =
                List.of(held.then(code.byBody()), held.then(code.byName()).then(held));
        marks.addAll(codeMarks);
        KeyHistory.Identity identity = history.identify(code.digest(), Digest.of(code.parts()), codeMarks);

        String name = code.lambdas().keySet() + " " + held + " " + marks.size();
        List<String> changes =
                new ArrayList<>(history.changesIn(CODE, name, identity.id(), code.parts(), code.counted()));
        code.lambdas().forEach((label, body) -> {
            if (!history.changesIn(Map.of(label + " of " + name, body)).isEmpty() && !changes.isEmpty()) {
                changes.add(0, label);
                changes.remove(CODE);
            }
        });
        report.onChangedCode(identity.isAdopted() ? List.of() : changes, identity.isAdopted());

        Map<String, Digest> variables = new TreeMap<>();
        for (String text : kind.strings()) { // unconfined tasks see all variables
            String value = text.matches("[A-Za-z]\\w*") ? System.getenv(text) : null;
            if (value != null) {
                variables.put("the environment variable " + text, Digest.of(value));
            }
        }
        Digest ofVariables = Digest.of(variables);
        report.onChangedValues(
                history.changesIn("an environment variable", name, ofVariables, variables, variables.keySet()));
        return identity.id().then(ofVariables);
    }

    @GuardedBy("this")
    private ProgramCode programOf(TaskFuture<?> future) {
        return programs.computeIfAbsent(ClassPathContent.placesOf(future.loader(), future.program()), unused -> {
            try {
                return ClassPathContent.digest(future.loader(), future.program(), FILES);
            } catch (IOException e) {
                unreadable = new NotCacheableException("needs a class path that cannot be read: " + e);
                environment = null;
                throw unreadable;
            }
        });
    }

    private Digest environment(TaskFuture<?> future) {
        Environment known = environment;
        if (known == null || !known.stamp.isCurrent()) {
            var stamp = new EnvironmentStamp(false);
            Map<String, Digest> parts = new HashMap<>(fixedSettings(future));
            ProgramEnvironment.read(ProgramEnvironment.capture(
                            false, ProgramEnvironment.properties(options.trust().properties()), Set.of()))
                    .forEach((name, value) -> parts.merge(labelOfSetting(name), Digest.of(value), Digest::then));
            known = new Environment(stamp, Digest.of(parts));
            environment = known;
            report.onChangedSettings(history.changesIn("a setting", "", known.digest, parts, parts.keySet()));
        }
        return known.digest;
    }

    private static String labelOfSetting(String name) {
        return name.startsWith("-")
                ? "the system property " + name.substring(1)
                : "the default " + name.replaceFirst("\\..*", "").replace("zone", "time zone");
    }

    private synchronized Map<String, Digest> fixedSettings(TaskFuture<?> future) {
        if (unreadable != null) {
            throw unreadable;
        } else if (fixedSettings != null) {
            return fixedSettings;
        }
        Map<String, Digest> parts = new HashMap<>();
        parts.put("the format of the cache", Digest.ofNumber(FORMAT, 0));
        parts.put("the Java version", Digest.ofNumber(Runtime.version().feature(), 0));
        parts.put(
                "the data version",
                Digest.of(Optional.ofNullable(settings.dataVersion()).toString()));
        new TreeMap<>(ProgramJvm.files(future.loader()))
                .forEach((name, file) -> parts.merge("a JVM option", Digest.of(file), Digest::then));
        options.resources().forEach((name, bytes) -> parts.put("the job's resource " + name, Digest.of(bytes)));
        try {
            options.inputs().forEach((name, path) -> parts.put("the input " + name, FILES.of(path)));
        } catch (NotCacheableException e) {
            unreadable = e;
            throw e;
        }
        writer.fixInputs();
        for (String name : options.trust().variables()) {
            parts.put(
                    "the job's environment variable " + name,
                    Digest.of(Optional.ofNullable(System.getenv(name)).toString()));
        }
        Scheduling scheduling = options.scheduling();
        parts.put(
                "the job option quorum",
                Digest.of(scheduling.needs().quorum() + " " + scheduling.checksAll() + " "
                        + (scheduling.same() == null)));
        parts.put(
                "the job option trust", Digest.of(new TreeSet<>(options.trust().owners()).toString()));
        parts.put("the job option failOnWarnings", Digest.of(String.valueOf(options.failOnWarnings())));
        parts.put(
                "the job option kryoSerializer",
                Digest.of(options.kryoSerializers().toString()));
        fixedSettings = parts;
        return parts;
    }

    /** See {@link KeyHistory#settle}. */
    synchronized void settle() {
        history.settle(marks);
    }
}
