package org.gridspace.cache;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.zip.CRC32C;
import org.gridspace.code.digest.Digest;

/** The format of the file to which one run appends its results. Uses no channels, which an interrupt would close. Stateless. */
public final class ResultLog {
    static final String FILE = "results";

    private static final int MAGIC = 'G' << 24 | 'R' << 16 | 'C' << 8 | 1;
    private static final int DIGEST_BYTES = 2 * Long.BYTES;
    private static final int PREFIX_BYTES = 2 * Integer.BYTES;
    private static final int FIXED_HEADER_BYTES = 2 * Long.BYTES + Integer.BYTES + DIGEST_BYTES + 1 + 2 * Integer.BYTES;
    private static final int ATTACHMENT_BYTES = 2 * Long.BYTES + Integer.BYTES;

    /**
     * The bytes and files of a worker's result. Treated as immutable.
     *
     * @param value the worker's bytes, or none if they are in the first attachment
     * @param attachments continue with the files in the value, in the order of its deserialization
     */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    public record Content(byte[] value, List<Attachment> attachments) {}

    private ResultLog() {}

    static byte[] encode(ResultKeys keys, boolean isTrusted, Content content) {
        int headerBytes = FIXED_HEADER_BYTES + DIGEST_BYTES * keys.keys().size();
        int start = PREFIX_BYTES + headerBytes + Integer.BYTES;
        int length = Integer.BYTES + ATTACHMENT_BYTES * content.attachments.size() + content.value.length;
        ByteBuffer record = ByteBuffer.allocate(start + length);
        record.position(start).putInt(content.attachments.size());
        for (Attachment each : content.attachments) {
            record.putLong(Long.parseLong(String.valueOf(each.file().getFileName())))
                    .putLong(each.length())
                    .putInt(each.checksum());
        }
        record.put(content.value).rewind();
        record.putInt(MAGIC)
                .putInt(headerBytes)
                .putLong(keys.sequence())
                .putLong(keys.index())
                .putInt(keys.count());
        record.putLong(keys.chain().high()).putLong(keys.chain().low()).put((byte) (isTrusted ? 1 : 0));
        record.putInt(length).putInt(checksum(record.array(), start, length));
        keys.keys().forEach(key -> record.putLong(key.high()).putLong(key.low()));
        return record.putInt(checksum(record.array(), PREFIX_BYTES, headerBytes))
                .array();
    }

    static int checksum(byte[] bytes, int offset, int length) {
        var checksum = new CRC32C();
        checksum.update(bytes, offset, length);
        return (int) checksum.getValue();
    }

    /**
     * Reads the headers of a run's records, up to the first damaged one.
     *
     * @param receiver gets each record with its keys, and returns whether to go on
     */
    static void scan(Path run, BiPredicate<StoredResult, List<Digest>> receiver) {
        File file = run.resolve(FILE).toFile();
        long size = file.length();
        try (var in = new DataInputStream(new BufferedInputStream(new FileInputStream(file)))) {
            for (long offset = 0; offset < size && in.readInt() == MAGIC; ) {
                int headerBytes = in.readInt();
                offset += PREFIX_BYTES + (long) headerBytes + Integer.BYTES;
                if (headerBytes < FIXED_HEADER_BYTES
                        || offset > size
                        || headerBytes > Runtime.getRuntime().maxMemory() / 8) {
                    return;
                }
                byte[] bytes = in.readNBytes(headerBytes);
                if (in.readInt() != checksum(bytes, 0, bytes.length)) {
                    return;
                }
                ByteBuffer header = ByteBuffer.wrap(bytes);
                var keys = new ResultKeys(
                        header.getLong(), header.getLong(), header.getInt(), digestIn(header), new ArrayList<>());
                boolean isTrusted = header.get() != 0;
                var result = new StoredResult(run, offset, header.getInt(), header.getInt(), isTrusted, keys);
                while (header.hasRemaining()) {
                    keys.keys().add(digestIn(header));
                }
                offset += result.length;
                if (offset > size || !receiver.test(result, keys.keys())) {
                    return;
                }
                in.skipNBytes(result.length);
            }
        } catch (IOException e) {
            System.getLogger(ResultLog.class.getName()).log(Level.DEBUG, "Cannot read the rest of " + file, e);
        }
    }

    private static Digest digestIn(ByteBuffer bytes) {
        return new Digest(bytes.getLong(), bytes.getLong());
    }

    static Content read(RandomAccessFile log, StoredResult result) throws IOException {
        byte[] bytes = new byte[result.length];
        log.seek(result.offset);
        log.readFully(bytes);
        if (checksum(bytes, 0, bytes.length) != result.checksum) {
            throw new IOException("a result in " + result.run + " is damaged");
        }
        ByteBuffer content = ByteBuffer.wrap(bytes);
        List<Attachment> attachments = new ArrayList<>();
        for (int left = content.getInt(); left > 0; left--) {
            attachments.add(new Attachment(
                    result.run.resolve(Long.toString(content.getLong())), content.getLong(), content.getInt()));
        }
        return new Content(Arrays.copyOfRange(bytes, content.position(), bytes.length), attachments);
    }
}
