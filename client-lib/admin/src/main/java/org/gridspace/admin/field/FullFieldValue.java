package org.gridspace.admin.field;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.SpaceClient;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;

/**
 * The complete, untruncated value of an entry field. Immutable, provided that the array is not modified.
 *
 * @param name the field name
 * @param value the encoded value; empty for null
 */
public record FullFieldValue(String name, byte[] value) {
    /**
     * Reads a field from the space.
     *
     * @param entry the entry ID
     * @param place the index of the field in the entry's type
     * @return a future that fails with {@link NoSuchElementException} if there is no such field or the entry is removed
     *     while it is being read
     */
    public static CompletableFuture<FullFieldValue> read(SpaceClient space, long entry, int place) {
        return space.queries()
                .look(new Question.Inspect(entry), Answer.Page.class)
                .thenCompose(page -> {
                    if (page.rows().isEmpty()
                            || place >= page.rows().get(0).cells().size()) {
                        return CompletableFuture.failedFuture(entryNotFound(entry));
                    }
                    Row row = page.rows().get(0);
                    FieldPreview cell = row.cells().get(place);
                    return space.queries().typesOf(List.of(row.type())).thenCompose(types -> {
                        EntryType type = types.getOrDefault(row.type(), EntryType.ANY);
                        String name = type.fields().get(place).name();
                        return readRemaining(space, entry, place, cell.length(), new ByteArrayOutputStream())
                                .thenApply(value -> new FullFieldValue(name, value));
                    });
                });
    }

    private static CompletableFuture<byte[]> readRemaining(
            SpaceClient space, long entry, int place, int length, ByteArrayOutputStream read) {
        if (read.size() >= length) {
            return CompletableFuture.completedFuture(read.toByteArray());
        }
        return space.queries()
                .look(new Question.ReadField(entry, place, read.size()), Answer.FieldChunk.class)
                .thenCompose(chunk -> {
                    read.writeBytes(chunk.bytes());
                    return chunk.bytes().length == 0
                            ? CompletableFuture.failedFuture(entryNotFound(entry))
                            : readRemaining(space, entry, place, length, read);
                });
    }

    private static NoSuchElementException entryNotFound(long entry) {
        return new NoSuchElementException("Entry #" + entry + " no longer exists: it was taken, or its lease expired.");
    }
}
