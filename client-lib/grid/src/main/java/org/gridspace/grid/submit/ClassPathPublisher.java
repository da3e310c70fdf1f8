package org.gridspace.grid.submit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.code.ClassPathResolver;
import org.gridspace.code.JobFiles;
import org.gridspace.code.ProgramJvm;
import org.gridspace.code.PropertySelection;
import org.gridspace.disk.PathFingerprint;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.graph.KryoSerializers;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.grid.state.JobSettings;
import org.gridspace.grid.upload.ClassPathContent;
import org.gridspace.grid.upload.ClassPathUploader;
import org.gridspace.grid.upload.LoadedClassPath;
import org.gridspace.grid.upload.OwnFileCriteria;
import org.gridspace.grid.upload.UploadedClassPathEntry;
import org.gridspace.job.JobKey;
import org.gridspace.travel.ClassPathEntry;
import org.gridspace.travel.ClassPathListCodec;
import org.gridspace.travel.ProgramEnvironment;
import org.gridspace.travel.WarningReceiver;
import org.gridspace.travel.WithheldNames;
import org.gridspace.travel.allow.ClassPatterns;
import org.jspecify.annotations.Nullable;

/**
 * Makes a program's class path available to the workers of a job, together with the system properties that only trusted
 * workers receive. Workers that the program started read its files directly. For all other workers, each jar and folder
 * is split by {@code ClassPathSplitter} and stored on the space's hosts, and the keys of the encrypted parts are sealed
 * with the job's key. Thread-safe.
 */
public final class ClassPathPublisher {
    private static final String FOLDER = "classes/";

    private final ClassPathUploader uploader;
    private final JobSettings options;
    private final boolean isLocal;
    private final @Nullable JobKey key;

    @GuardedBy("this")
    private final Map<ClassLoader, Map<Class<?>, ClassPath>> byTaskClass = new WeakHashMap<>();

    @GuardedBy("this")
    private final Map<ClassLoader, Map<OwnFileCriteria, ClassPath>> byProgram = new WeakHashMap<>();

    /**
     * Creates a publisher that has not uploaded anything yet.
     *
     * @param isLocal whether all workers were started by this program and can therefore read its files
     * @param key the key that the job shares with its trusted workers; null if there is none
     */
    public ClassPathPublisher(ClassPathUploader uploader, JobSettings options, boolean isLocal, @Nullable JobKey key) {
        this.uploader = uploader;
        this.options = options;
        this.isLocal = isLocal;
        this.key = key;
    }

    /**
     * Returns the files for the jars of a program's tasks, uploading the class path if necessary.
     *
     * @param loader the class loader of the program
     * @param task the class of the task's function
     */
    public synchronized JobFiles publish(ClassLoader loader, Class<?> task) {
        ClassPath published = byTaskClass
                .computeIfAbsent(loader, unused -> new WeakHashMap<>())
                .computeIfAbsent(task, unused -> classPathOf(loader, task));
        if (published.warning != null) {
            DifferenceWarnings.report(published.warning);
        }
        return published;
    }

    @GuardedBy("this")
    private ClassPath classPathOf(ClassLoader loader, Class<?> task) {
        if (!isLocal && ClassPathContent.isSelfContained(task)) {
            // Such tasks need no withheld file, and workers keep a jar for their successors only if it has none.
            return upload(loader, ClassPathContent.placesOf(loader, task), OwnFileCriteria.UNKNOWN, false);
        }
        return byProgram
                .computeIfAbsent(loader, unused -> new HashMap<>())
                .computeIfAbsent(
                        isLocal ? OwnFileCriteria.UNKNOWN : OwnFileCriteria.of(task),
                        program -> upload(loader, ClassPathResolver.of(loader), program, true));
    }

    @GuardedBy("this")
    private ClassPath upload(ClassLoader loader, List<URL> places, OwnFileCriteria program, boolean sendsWithheld) {
        ObjectGraph.requireSupported();
        var loaded = new LoadedClassPath(loader);
        var classPath = new ClassPath(ProgramJvm.files(loader));
        for (URL place : places) {
            try {
                classPath.add(place, program, loaded, sendsWithheld);
            } catch (IOException e) {
                throw new IllegalArgumentException(
                        "the program's class path (" + place + ") cannot be read: " + e
                                + "; check that its files exist and are readable",
                        e);
            }
        }
        classPath.warning = loaded.warning();
        // Other criteria often give the same split. One list for both lets their tasks share sandbox processes.
        return byProgram.getOrDefault(loader, Map.of()).values().stream()
                .filter(other -> other.split().equals(classPath.split()))
                .findFirst()
                .orElse(classPath);
    }

    /** The published class path of one program. */
    private final class ClassPath implements JobFiles {
        private final Map<String, byte[]> jvmSettings;
        private final List<ClassPathEntry> entries = new ArrayList<>();
        private final List<BlobReference> openParts = new ArrayList<>();
        private final StringBuilder trusted = new StringBuilder();
        private final StringBuilder unsent = new StringBuilder();
        private @Nullable String warning; // guarded by the publisher

        @GuardedBy("this")
        private Map<String, String> sentProperties = Map.of();

        @GuardedBy("this")
        private @Nullable Map<String, byte[]> files;

        @GuardedBy("this")
        private @Nullable PropertySelection lastSelection;

        ClassPath(Map<String, byte[]> jvmSettings) {
            this.jvmSettings = jvmSettings;
        }

        /** Returns a value that is equal for class paths that give each worker the same files. */
        List<Object> split() {
            return List.of(openParts, trusted.toString(), unsent.toString());
        }

        void add(URL place, OwnFileCriteria program, LoadedClassPath loaded, boolean sendsWithheld) throws IOException {
            Path file = ClassPathResolver.file(place);
            if (file != null && !Files.isReadable(file) && loaded.replacedJar(file) == null) {
                return; // the JVM also skips unreadable entries
            }
            boolean isFolder = file != null && Files.isDirectory(file);
            String name = isFolder ? FOLDER : ClassPathContent.jarName(place.getPath());
            if (isLocal && file != null && Files.isReadable(file)) {
                PathFingerprint state = PathFingerprint.of(file); // first, so that the worker notices a later change
                if (isFolder) {
                    loaded.checkFolder(file, state);
                }
                if (loaded.replacedJar(file) == null) {
                    entries.add(new ClassPathEntry(file.toUri() + "#" + BlobReference.ofState(state), name));
                    return;
                }
            }
            UploadedClassPathEntry entry =
                    isLocal ? uploader.uploadWhole(place, loaded) : uploader.uploadSplit(place, program, loaded);
            entries.add(new ClassPathEntry(entry.open().toString(), name));
            if (sendsWithheld && key != null && entry.encrypted() != null) {
                entries.add(sealed(entry.encrypted(), key));
            }
            openParts.add(entry.open());
            (sendsWithheld ? trusted : unsent).append(entry.trusted());
            unsent.append(entry.unsent());
        }

        @Override
        public Set<String> listedProperties() {
            return options.trust().properties();
        }

        /**
         * Uploads the properties again only if a withheld one has changed. The upload includes the open ones, which may
         * be withheld for the job's other tasks, so that all tasks have the same class path and share sandbox processes.
         */
        @Override
        @SuppressWarnings("ReferenceEquality") // a shortcut for the usual case
        public synchronized Map<String, byte[]> files(PropertySelection properties) {
            Map<String, byte[]> known = files;
            if (known != null
                    && (properties == lastSelection
                            || sentProperties
                                    .entrySet()
                                    .containsAll(properties.withheld().entrySet()))) {
                lastSelection = properties;
                return known;
            }
            Map<String, String> values = new HashMap<>(properties.withheld().isEmpty() ? Map.of() : properties.open());
            values.putAll(properties.withheld());
            List<ClassPathEntry> all = new ArrayList<>(entries);
            // Even without properties, this entry tells a sandbox process that it has the withheld files.
            if (key != null && !(values.isEmpty() && trusted.isEmpty())) {
                all.add(0, sealed(uploader.uploadProperties(values), key));
            }
            Map<String, byte[]> made = options.files();
            made.putAll(jvmSettings);
            made.put(ClassPathListCodec.FILE, ClassPathListCodec.write(all));
            List<String> accepted = options.trust().acceptedResults();
            if (!accepted.isEmpty()) {
                made.put(ClassPatterns.FILE, ClassPatterns.of(accepted).encode());
            }
            made.put(
                    ProgramEnvironment.VARIABLES_FILE,
                    ProgramEnvironment.variables(options.trust().variables()));
            if (!options.kryoSerializers().isEmpty()) {
                made.put(KryoSerializers.FILE, new KryoSerializers(options.kryoSerializers()).encode());
            }
            if (options.failOnWarnings()) {
                made.put(WarningReceiver.FAILS_FILE, new byte[0]);
            }
            putNames(WithheldNames.TRUSTED_RESOURCES, trusted, made);
            putNames(WithheldNames.UNSENT_RESOURCES, unsent, made);
            sentProperties = values;
            lastSelection = properties;
            files = made;
            return made;
        }
    }

    private static ClassPathEntry sealed(UploadedClassPathEntry.Encrypted part, JobKey key) {
        return ClassPathEntry.sealed(part.blob().toString(), key.seal(part.key().bytes()));
    }

    private static void putNames(String file, StringBuilder names, Map<String, byte[]> to) {
        if (!names.isEmpty()) {
            to.put(file, names.toString().getBytes(StandardCharsets.US_ASCII));
        }
    }
}
