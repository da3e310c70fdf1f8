package org.gridspace.sandbox.runtime.image;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.gridspace.codec.EntryCodec;
import org.gridspace.disk.Os;
import org.gridspace.entry.PackedEntry;
import org.gridspace.sandbox.runtime.ChildMain;
import org.gridspace.task.GridCallable;
import org.gridspace.travel.TaskEnvelope;
import org.jspecify.annotations.Nullable;

/**
 * Collects the classes that a sandbox process needs from this program's class path and packs them into two jars. One
 * contains the runtime. The other contains the codec, which tasks need to communicate with the grid; the codec has
 * fewer permissions than the runtime and is loaded on demand. No other Gridspace classes are available in a sandbox
 * process. Immutable.
 */
final class SandboxRuntimeClasses {
    private static final List<String> RUNTIME = List.of(
            "org/gridspace/sandbox/runtime/",
            "org/gridspace/child/protocol/UntrustedDataException",
            "org/gridspace/code/stored/",
            "org/gridspace/graph/",
            "org/gridspace/travel/");

    private static final String EXCLUDED_PACKAGE = "org/gridspace/sandbox/runtime/image/";
    private static final String GRID_PACKAGE = "org/gridspace/sandbox/runtime/grid/";
    private static final String SHADED_ASM_PACKAGE = "org/gridspace/shaded/asm/";
    private static final List<String> CODEC = List.of(
            GRID_PACKAGE,
            "org/gridspace/task/",
            "org/gridspace/codec/",
            "org/gridspace/common/",
            "org/gridspace/disk/AtomicFiles",
            "org/gridspace/disk/Os.",
            "org/gridspace/disk/TextFileDecoder",
            "org/gridspace/disk/TreeDeleter",
            "org/gridspace/entry/",
            "org/gridspace/vocabulary/",
            "org/gridspace/weaving/",
            "org/gridspace/wire/",
            SHADED_ASM_PACKAGE);
    /** One class from each of the three ASM jars, used to locate them when ASM is not shaded into the Gridspace jar. */
    private static final List<String> ASM = List.of("ClassReader", "tree/ClassNode", "tree/analysis/Frame");

    private static final String ASM_PACKAGE = "org/objectweb/asm/";
    /**
     * Individual classes that the codec jar also needs: the Jini entry types, the annotations that declare changed
     * fields, and the entries that represent subtasks.
     */
    private static final List<String> ENTRIES = List.of(
            "net/jini/core/entry/Entry",
            "net/jini/core/entry/UnusableEntryException",
            "org/gridspace/client/FormerName",
            "org/gridspace/client/RemovedFields",
            "org/gridspace/job/QueuedTaskEntry",
            "org/gridspace/job/SandboxDemand");
    /** The only Kryo classes that the codec uses; see docs/internals/encoding.md. */
    private static final List<String> KRYO = List.of(
            "KryoException",
            "io/Input",
            "io/Output",
            "io/KryoBufferOverflowException",
            "io/KryoBufferUnderflowException",
            "util/Pool$Poolable");
    /** Kryo's package in the shaded Gridspace jar and in its own jar. */
    private static final List<String> KRYO_PACKAGES =
            List.of("org/gridspace/shaded/kryo/", "com/esotericsoftware/kryo/");

    private static final String SUFFIX = ".class";
    /** The version of the image layout. Change it whenever images are built differently. */
    private static final int LAYOUT = 7;

    /** An odd number, so that multiplying by it loses no bit of a hash. */
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final SortedMap<String, ClassFile> runtime = new TreeMap<>();
    private final SortedMap<String, ClassFile> codec = new TreeMap<>();

    private SandboxRuntimeClasses() {}

    /**
     * A class file in a jar or directory. Its content is read only to build an image; a jar lists size and checksum.
     *
     * @param place the jar or directory
     * @param checksum the CRC-32 of the content
     */
    private record ClassFile(Path place, long size, long checksum) {}

    /** Collects the classes from this program's class path. */
    static SandboxRuntimeClasses collect() throws IOException {
        SandboxRuntimeClasses classes = new SandboxRuntimeClasses();
        Set<Path> places =
                new LinkedHashSet<>(); // The client modules are either in one jar or each in its own directory.
        for (Class<?> member :
                List.of(ChildMain.class, GridCallable.class, PackedEntry.class, EntryCodec.class, TaskEnvelope.class)) {
            places.add(codeOf(member));
        }
        List<String> single = new ArrayList<>(ENTRIES);
        String kryo = KRYO_PACKAGES.get(resource(KRYO_PACKAGES.get(0) + KRYO.get(0)) == null ? 1 : 0);
        for (String name : KRYO) {
            single.add(kryo + name);
        }
        Set<Path> others = new LinkedHashSet<>();
        for (String name : single) {
            others.add(placeOf(name));
        }
        if (resource(SHADED_ASM_PACKAGE + ASM.get(0)) == null) {
            for (String name : ASM) {
                classes.collect(placeOf(ASM_PACKAGE + name), List.of(), List.of(ASM_PACKAGE));
            }
        }
        for (Path place : places) {
            classes.collect(place, RUNTIME, CODEC);
        }
        List<String> prefixes = new ArrayList<>();
        for (String name : single) {
            prefixes.add(name + SUFFIX);
            prefixes.add(name + "$$Function"); // the build turns the class's lambdas into classes
        }
        for (Path place : others) {
            classes.collect(place, List.of(), prefixes);
        }
        return classes;
    }

    private static @Nullable URL resource(String className) {
        return SandboxRuntimeClasses.class.getClassLoader().getResource(className + SUFFIX);
    }

    /** Returns the jar or directory that contains a class, without loading the class. */
    private static Path placeOf(String className) throws IOException {
        URL file = resource(className);
        if (file == null) {
            throw new IOException(className + " is not on the class path");
        }
        try {
            if (file.openConnection() instanceof JarURLConnection connection) {
                return Path.of(connection.getJarFileURL().toURI());
            }
            return Path.of(file.toURI())
                    .resolve("../".repeat(className.split("/").length))
                    .normalize();
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    /** Returns the jar or directory from which a class was loaded. */
    static Path codeOf(Class<?> member) throws IOException {
        CodeSource source = member.getProtectionDomain().getCodeSource();
        if (source == null || source.getLocation() == null) {
            throw new IOException("cannot determine where " + member.getName() + " was loaded from");
        }
        try {
            return Path.of(source.getLocation().toURI());
        } catch (URISyntaxException | IllegalArgumentException e) {
            throw new IOException(
                    member.getName() + " was loaded from an unsupported location: " + source.getLocation(), e);
        }
    }

    /** Adds the classes of a jar or directory whose paths start with one of the prefixes for each of the two jars. */
    private void collect(Path place, List<String> forRuntime, List<String> forCodec) throws IOException {
        if (Files.isDirectory(place)) {
            try (Stream<Path> files = Files.walk(place)) {
                for (Path file : files.toList()) {
                    String name = Os.relativeName(place, file);
                    Map<String, ClassFile> jar = jarFor(name, forRuntime, forCodec);
                    if (jar != null) {
                        var checksum = new CRC32();
                        checksum.update(Files.readAllBytes(file));
                        jar.put(name, new ClassFile(place, Files.size(file), checksum.getValue()));
                    }
                }
            }
            return;
        }
        try (ZipFile zip = new ZipFile(place.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                Map<String, ClassFile> jar = jarFor(entry.getName(), forRuntime, forCodec);
                if (jar != null) {
                    jar.put(entry.getName(), new ClassFile(place, entry.getSize(), entry.getCrc()));
                }
            }
        }
    }

    private @Nullable Map<String, ClassFile> jarFor(String name, List<String> forRuntime, List<String> forCodec) {
        if (!name.endsWith(SUFFIX) || name.endsWith("package-info.class") || name.startsWith(EXCLUDED_PACKAGE)) {
            return null;
        }
        if (startsWithAny(name, forCodec)) {
            return codec;
        }
        return startsWithAny(name, forRuntime) ? runtime : null;
    }

    private static boolean startsWithAny(String name, List<String> prefixes) {
        for (int i = 0; i < prefixes.size(); i++) {
            if (name.startsWith(prefixes.get(i))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns a hash of the names, sizes and checksums of the classes and of the image layout version, which does not depend on how the classes were
     * packaged.
     */
    String fingerprint() {
        long hash = LAYOUT;
        for (SortedMap<String, ClassFile> classes : List.of(runtime, codec)) {
            for (Map.Entry<String, ClassFile> entry : classes.entrySet()) {
                hash = (hash + entry.getKey().hashCode()) * MULTIPLIER;
                hash = (hash + entry.getValue().size()) * MULTIPLIER;
                hash = (hash + entry.getValue().checksum()) * MULTIPLIER;
            }
        }
        return HexFormat.of().toHexDigits(hash);
    }

    /** Returns the runtime jar. */
    byte[] jar() throws IOException {
        return jar(runtime);
    }

    /** Returns the codec jar, which tasks need to communicate with the grid. */
    byte[] codecJar() throws IOException {
        return jar(codec);
    }

    /** Returns the names of the classes in the codec jar, with slashes as separators. */
    List<String> codecClassNames() {
        return codec.keySet().stream()
                .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                .toList();
    }

    private static byte[] jar(SortedMap<String, ClassFile> classes) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Map<Path, ZipFile> sources = new HashMap<>();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, ClassFile> entry : classes.entrySet()) {
                ZipEntry header = new ZipEntry(entry.getKey());
                header.setTime(0);
                zip.putNextEntry(header);
                zip.write(read(entry.getValue().place(), entry.getKey(), sources));
                zip.closeEntry();
            }
        } finally {
            for (ZipFile source : sources.values()) {
                source.close();
            }
        }
        return bytes.toByteArray();
    }

    /** @param opened the jars that are open, to which this method adds */
    private static byte[] read(Path place, String name, Map<Path, ZipFile> opened) throws IOException {
        if (Files.isDirectory(place)) {
            return Files.readAllBytes(place.resolve(name));
        }
        ZipFile jar = opened.get(place);
        if (jar == null) {
            jar = new ZipFile(place.toFile());
            opened.put(place, jar);
        }
        try (InputStream in = jar.getInputStream(jar.getEntry(name))) {
            return in.readAllBytes();
        }
    }
}
