package org.gridspace.console.program;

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

/** Class files in memory, which a class loader finds as if they lay in a folder. Whoever opens the folder itself gets a jar of them all. Thread-safe. */
final class CompiledClasses extends URLStreamHandler {
    private static final LocalDateTime SAME_TIME = LocalDateTime.of(1980, 2, 1, 0, 0);

    private final Map<String, byte[]> files = new ConcurrentHashMap<>();

    /** Adds a class by its name, nested ones with a dollar sign. */
    void put(String className, byte[] bytes) {
        files.put("/" + className.replace('.', '/') + ".class", bytes);
    }

    /** The folder that they seem to lie in. */
    URL place() {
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
                entry.setTimeLocal(SAME_TIME);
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
                // it is there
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
