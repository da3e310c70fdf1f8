package org.gridspace.cli.program;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLDecoder;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Stores compiled classes in memory and serves them to a class loader through a directory-like URL. Opening the
 * directory URL itself returns a jar of all classes. Thread-safe.
 */
final class CompiledClasses extends URLStreamHandler {
    private static final LocalDateTime FIXED_TIMESTAMP = LocalDateTime.of(1980, 2, 1, 0, 0);

    private final Map<String, byte[]> files = new ConcurrentHashMap<>();

    /** Adds a class under its binary name. */
    void put(String className, byte[] bytes) {
        files.put("/" + className.replace('.', '/') + ".class", bytes);
    }

    /** Returns the class files by their paths in the virtual directory. The map is not a copy. */
    Map<String, byte[]> files() {
        return files;
    }

    /** Returns the URL of the virtual directory that contains the classes. */
    URL baseUrl() {
        try {
            return new URL("memory", "", -1, "/", this);
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }

    private byte[] jar() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var jar = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : new TreeMap<>(files).entrySet()) {
                var entry = new ZipEntry(file.getKey().substring(1));
                entry.setTimeLocal(FIXED_TIMESTAMP);
                jar.putNextEntry(entry);
                jar.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    @Override
    protected URLConnection openConnection(URL url) throws IOException {
        String path = URLDecoder.decode(url.getPath().replace("+", "%2B"), StandardCharsets.UTF_8);
        byte[] bytes = path.equals("/") ? jar() : files.get(path);
        if (bytes == null) {
            throw new FileNotFoundException(path);
        }
        return new URLConnection(url) {
            @Override
            public void connect() {
                // The data is in memory, so there is nothing to connect to.
            }

            @Override
            public int getContentLength() {
                return bytes.length;
            }

            @Override
            public long getContentLengthLong() {
                return bytes.length;
            }

            @Override
            public InputStream getInputStream() {
                return new ByteArrayInputStream(bytes);
            }
        };
    }
}
