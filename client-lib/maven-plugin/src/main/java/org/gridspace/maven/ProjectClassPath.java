package org.gridspace.maven;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import org.gridspace.weaving.ClassLookup;
import org.jspecify.annotations.Nullable;

/**
 * Reads class files from the directories and jars of a project's class path. The first entry that has a class wins.
 * Does not use a {@code URLClassLoader}, which would share jars with modules that are built in parallel and then close
 * them. Confined to one thread.
 */
final class ProjectClassPath implements Closeable {
    private final List<ClassPathEntry> entries = new ArrayList<>();

    /** A directory or a jar on the class path. */
    private interface ClassPathEntry extends Closeable {
        @Nullable
        InputStream open(String file) throws IOException;
    }

    private record Folder(Path path) implements ClassPathEntry {
        @Override
        public @Nullable InputStream open(String file) throws IOException {
            Path resolved = path.resolve(file);
            return Files.isRegularFile(resolved) ? Files.newInputStream(resolved) : null;
        }

        @Override
        public void close() {}
    }

    private record Jar(JarFile jar) implements ClassPathEntry {
        @Override
        public @Nullable InputStream open(String file) throws IOException {
            ZipEntry entry = jar.getEntry(file);
            return entry == null ? null : jar.getInputStream(entry);
        }

        @Override
        public void close() throws IOException {
            jar.close();
        }
    }

    /**
     * Opens the class path.
     *
     * @param elements the class path entries from Maven; missing entries are ignored
     * @throws IOException if a jar cannot be read; the message names the jar
     */
    ProjectClassPath(List<String> elements) throws IOException {
        for (String each : elements) {
            var file = new File(each);
            if (file.isDirectory()) {
                entries.add(new Folder(file.toPath()));
            } else if (file.isFile()) {
                entries.add(openJar(file));
            }
        }
    }

    private ClassPathEntry openJar(File file) throws IOException {
        try {
            return new Jar(new JarFile(file, false));
        } catch (IOException e) {
            close();
            throw new IOException(
                    "cannot read " + file + " as a jar: " + e.getMessage() + "; delete it and build again", e);
        }
    }

    /**
     * Returns a lookup that is valid until this class path is closed. It throws {@link UncheckedIOException} if a class
     * file cannot be read.
     */
    ClassLookup lookup() {
        return name -> {
            try (InputStream in = open(name + ".class")) {
                return in == null ? null : in.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read class " + name.replace('/', '.') + ": " + e, e);
            }
        };
    }

    private @Nullable InputStream open(String file) throws IOException {
        for (ClassPathEntry each : entries) {
            InputStream found = each.open(file);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    @Override
    public void close() throws IOException {
        for (ClassPathEntry each : entries) {
            each.close();
        }
    }
}
