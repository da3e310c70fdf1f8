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
 * Where a project's classes come from: folders and jars, the first that has a class counts. No class loader with URLs, as these share jars with other modules that
 * are built at the same time, and close them. Confined to one thread.
 */
final class ClassPath implements Closeable {
    private final List<Place> places = new ArrayList<>();

    /** A folder or a jar. */
    private interface Place extends Closeable {
        @Nullable
        InputStream open(String file) throws IOException;
    }

    private record Folder(Path path) implements Place {
        @Override
        public @Nullable InputStream open(String file) throws IOException {
            Path its = path.resolve(file);
            return Files.isRegularFile(its) ? Files.newInputStream(its) : null;
        }

        @Override
        public void close() {}
    }

    private record Jar(JarFile jar) implements Place {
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
     * Opens it.
     *
     * @param elements as Maven has them; what isn't there has no classes
     * @throws IOException if a jar can't be read; the message names it
     */
    ClassPath(List<String> elements) throws IOException {
        for (String each : elements) {
            var file = new File(each);
            if (file.isDirectory()) {
                places.add(new Folder(file.toPath()));
            } else if (file.isFile()) {
                places.add(openJar(file));
            }
        }
    }

    private Place openJar(File file) throws IOException {
        try {
            return new Jar(new JarFile(file, false));
        } catch (IOException e) {
            close();
            throw new IOException(file + " can't be read as a jar: " + e.getMessage(), e);
        }
    }

    /** Finds its classes until it's closed; throws {@link UncheckedIOException} if one can't be read. */
    ClassLookup lookup() {
        return name -> {
            try (InputStream in = open(name + ".class")) {
                return in == null ? null : in.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException("the class " + name.replace('/', '.') + " can't be read: " + e, e);
            }
        };
    }

    private @Nullable InputStream open(String file) throws IOException {
        for (Place each : places) {
            InputStream found = each.open(file);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    @Override
    public void close() throws IOException {
        for (Place each : places) {
            each.close();
        }
    }
}
