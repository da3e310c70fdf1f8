package org.gridspace.cli.program;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.gridspace.cache.KeptFolders;
import org.gridspace.cli.program.SourceCompiler.Compiled;
import org.gridspace.code.ManifestClassPathCache;
import org.gridspace.code.digest.Digest;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.PathFingerprint;
import org.gridspace.disk.PrivateFiles;
import org.gridspace.disk.UserFolder;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the classes of the latest compilation of each source file, so that an unchanged program starts without a
 * compiler. A cache that cannot be read or written only costs time. Immutable; several processes may share a folder.
 *
 * @param folder holds one folder for each source file
 * @param maxBytes the size above which the least recently used entries are deleted
 */
record CompileCache(Path folder, long maxBytes) {
    /*
     * An entry starts with a checksum of its key and its remaining bytes, so a damaged entry is treated like one with
     * another key. The key covers all that is known before a compilation, including the jar that defines this format.
     * The entry itself lists the neighboring sources that the compiler has asked for, with their digest.
     */
    private static final String ENTRY = "classes";
    private static final int CHECKSUM_BYTES = 32;

    /** Returns the cache of this process's user. */
    static CompileCache ofThisUser() {
        return new CompileCache(UserFolder.cache().resolve("compiled"), 16 << 20);
    }

    /**
     * Returns the kept classes of a source file if they are current, and otherwise those that {@code compiler} returns.
     *
     * @param libraries the jars that precede this process's class path
     */
    Compiled get(SourceFile source, List<Path> libraries, Function<SiblingSources, Compiled> compiler)
            throws IOException {
        Path entryFolder =
                folder.resolve(Digest.of(source.file().toRealPath().toString()).toString());
        Digest key = null;
        try {
            KeptFolders.createPrivate(folder);
            key = key(source, libraries);
            Compiled kept = OwnFolders.isOwn(entryFolder) ? read(entryFolder, key, source) : null;
            if (kept != null) {
                entryFolder.toFile().setLastModified(System.currentTimeMillis());
                return kept;
            }
        } catch (IOException | IllegalArgumentException e) {
            OwnFolders.reportUnusable(e);
        }
        SiblingSources neighbours = SiblingSources.of(source);
        Compiled compiled = compiler.apply(neighbours);
        try {
            if (key != null && neighbours.seen().isCurrent(source)) {
                write(entryFolder, key, neighbours.seen(), compiled);
                List<Path> entries = OwnFolders.find(folder, "[0-9a-f]{32}/").stream()
                        .filter(each -> OwnFolders.holdsOnly(each, ENTRY + "|\\." + OwnFolders.UUID))
                        .toList();
                KeptFolders.trim(entries, maxBytes, each -> false);
            }
        } catch (IOException | UncheckedIOException e) {
            OwnFolders.reportUnusable(e);
        }
        return compiled;
    }

    private static Digest key(SourceFile source, List<Path> libraries) throws IOException {
        var key = new Digest.Builder()
                .add(source.file().getFileName().toString())
                .add(source.text())
                .add(SourceCompiler.optionsOfThisJvm().toString())
                .add(Runtime.version().toString())
                .add(String.valueOf(
                        ModuleLayer.boot().findModule("jdk.compiler").isPresent()));
        Set<Path> files = new LinkedHashSet<>();
        for (Path library : libraries) {
            addWithManifest(library, files);
        }
        for (String property : List.of("java.class.path", "jdk.module.path")) {
            for (String entry : System.getProperty(property, "").split(File.pathSeparator, -1)) {
                if (!entry.isEmpty()) {
                    files.add(Path.of(entry));
                }
            }
        }
        files.add(Path.of(System.getProperty("java.home"), "lib", "modules"));
        for (Path file : files) {
            key.add(Files.exists(file) ? settledState(file) : file.toString());
        }
        return key.build();
    }

    /** Adds a jar and the files that its manifest adds to the class path. */
    private static void addWithManifest(Path jar, Set<Path> files) throws IOException {
        if (files.add(jar) && Files.isRegularFile(jar)) {
            for (String name : ManifestClassPathCache.in(jar)) {
                var named = jar.toUri().resolve(name);
                if ("file".equalsIgnoreCase(named.getScheme())) {
                    addWithManifest(Path.of(named), files);
                }
            }
        }
    }

    private static String settledState(Path file) throws IOException {
        PathFingerprint state = PathFingerprint.of(file);
        if (!state.isSettledAt(System.currentTimeMillis())) {
            throw new IOException(file + " has just been modified");
        }
        return state.text();
    }

    private static byte[] checksum(Digest key, byte[] content) {
        return key.then(Digest.of(content)).toString().getBytes(StandardCharsets.US_ASCII);
    }

    private static @Nullable Compiled read(Path entryFolder, Digest key, SourceFile source) throws IOException {
        var entry = new ByteArrayInputStream(Files.readAllBytes(entryFolder.resolve(ENTRY)));
        byte[] checksum = entry.readNBytes(CHECKSUM_BYTES);
        byte[] content = entry.readAllBytes();
        if (!Arrays.equals(checksum, checksum(key, content))) {
            return null;
        }
        var in = new DataInputStream(new ByteArrayInputStream(content));
        var seen = new SiblingSources.Seen(readNames(in), readNames(in), new Digest(in.readLong(), in.readLong()));
        var classes = new CompiledClasses();
        for (String name : readNames(in)) {
            classes.files().put(name, in.readNBytes(in.readInt()));
        }
        return seen.isCurrent(source) ? new Compiled(classes, readNames(in), in.readBoolean()) : null;
    }

    private void write(Path entryFolder, Digest key, SiblingSources.Seen seen, Compiled compiled) throws IOException {
        var content = new ByteArrayOutputStream();
        var out = new DataOutputStream(content);
        writeNames(out, seen.packages());
        writeNames(out, seen.classes());
        out.writeLong(seen.digest().high());
        out.writeLong(seen.digest().low());
        writeNames(out, compiled.classes().files().keySet());
        for (byte[] file : compiled.classes().files().values()) {
            out.writeInt(file.length);
            out.write(file);
        }
        writeNames(out, compiled.types());
        out.writeBoolean(compiled.needsLaterJava());
        var entry = new ByteArrayOutputStream();
        entry.write(checksum(key, content.toByteArray()));
        content.writeTo(entry);
        if (entry.size() <= maxBytes) {
            PrivateFiles.replace(OwnFolders.create(entryFolder).resolve(ENTRY), entry.toByteArray());
        }
    }

    private static List<String> readNames(DataInputStream in) throws IOException {
        var names = new ArrayList<String>();
        for (int left = in.readInt(); left > 0; left--) {
            names.add(in.readUTF());
        }
        return names;
    }

    private static void writeNames(DataOutputStream out, Collection<String> names) throws IOException {
        out.writeInt(names.size());
        for (String name : names) {
            out.writeUTF(name);
        }
    }
}
