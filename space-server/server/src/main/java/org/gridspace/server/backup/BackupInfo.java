package org.gridspace.server.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Properties;
import java.util.UUID;

/**
 * What a backup is of. Immutable.
 *
 * @param space the name of the space
 * @param id the space's identity, which no other space gets
 * @param moment what it shows is the space as it was then
 * @param level what a release must know to go on with it
 */
public record BackupInfo(String space, UUID id, Instant moment, int level) {
    byte[] toBytes() {
        var text = new Properties();
        text.setProperty("space", space);
        text.setProperty("id", id.toString());
        text.setProperty("moment", moment.toString());
        text.setProperty("level", Integer.toString(level));
        var bytes = new ByteArrayOutputStream();
        try {
            text.store(bytes, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // there's no writing to memory that fails
        }
        return bytes.toByteArray();
    }

    static BackupInfo of(byte[] bytes) throws IOException {
        var text = new Properties();
        try {
            text.load(new ByteArrayInputStream(bytes));
            return new BackupInfo(
                    text.getProperty("space", ""),
                    UUID.fromString(text.getProperty("id", "")),
                    Instant.parse(text.getProperty("moment", "")),
                    Integer.parseInt(text.getProperty("level", "")));
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IOException("it doesn't say what it is of", e);
        }
    }
}
