package org.gridspace.sandbox.runtime;

import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;

/** A URL handler that serves the entries of a job's jar from memory. Immutable. */
final class JobJarUrlHandler extends URLStreamHandler {
    private static final int HASH_AND_SLASHES = 66;

    private final JobJar code;

    JobJarUrlHandler(JobJar code) {
        this.code = code;
    }

    @Override
    protected URLConnection openConnection(URL url) {
        return new EntryConnection(url, code);
    }

    private static final class EntryConnection extends URLConnection {
        private final JobJar code;

        EntryConnection(URL url, JobJar code) {
            super(url);
            this.code = code;
        }

        @Override
        public void connect() {
            connected = true;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            String path = url.getPath();
            byte[] bytes = path.length() < HASH_AND_SLASHES ? null : code.entry(path.substring(HASH_AND_SLASHES));
            if (bytes == null) {
                throw new FileNotFoundException(path);
            }
            return new ByteArrayInputStream(bytes);
        }

        @Override
        public long getContentLengthLong() {
            byte[] bytes = code.entry(url.getPath()
                    .substring(Math.min(HASH_AND_SLASHES, url.getPath().length())));
            return bytes == null ? -1 : bytes.length;
        }
    }
}
