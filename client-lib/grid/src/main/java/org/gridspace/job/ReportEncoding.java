package org.gridspace.job;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.gridspace.common.Texts;
import org.gridspace.wire.ByteReader;
import org.gridspace.wire.ByteWriter;

/** Encodes the values in a {@link TimingReport} and in {@link JobDetails}. */
final class ReportEncoding {
    /** The largest amount, such as a duration or a size: 2 years in microseconds. Sums of 100,000 cannot overflow. */
    static final long MAX_AMOUNT = 1L << 46;

    /** The latest time in milliseconds since the epoch, in the year 2527. */
    static final long MAX_TIME_MILLIS = 1L << 44;

    private static final int VERSION = 1;

    private ReportEncoding() {}

    /** Writes one report. Confined to one thread. */
    static final class Writer extends ByteWriter {
        Writer() {
            super(1 << 10);
            u8(VERSION);
        }

        void amount(long value) {
            number(Math.max(0, Math.min(MAX_AMOUNT, value)));
        }

        void amountOrUnknown(long value) {
            amount(value + 1);
        }

        /** Writes a small number of either sign in few bytes. */
        void difference(long value) {
            number(value << 1 ^ value >> Long.SIZE - 1);
        }

        /** Writes text, cut to the given number of bytes. Returns whether it was cut. */
        boolean text(String value, int maxBytes) {
            byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
            bytes(Arrays.copyOf(encoded, Math.min(maxBytes, encoded.length)));
            return encoded.length > maxBytes;
        }
    }

    /** Reads one report, whose content is untrusted. Confined to one thread. */
    static final class Reader extends ByteReader<IOException> {
        Reader(byte[] data, int maxBytes) throws IOException {
            super(data, 0, data.length);
            if (data.length > maxBytes || u8() != VERSION) {
                throw malformed("the report is too large or has an unknown version");
            }
        }

        @Override
        public IOException malformed(String reason) {
            return new IOException(reason);
        }

        long within(long value, long min, long max) throws IOException {
            if (value < min || value > max) {
                throw malformed("a number is out of range");
            }
            return value;
        }

        int integer() throws IOException {
            return number(Integer.MAX_VALUE, "number");
        }

        long amount() throws IOException {
            return within(number(), 0, MAX_AMOUNT);
        }

        long amountOrUnknown() throws IOException {
            return amount() - 1;
        }

        long difference() throws IOException {
            long value = number();
            return within(value >>> 1 ^ -(value & 1), -MAX_AMOUNT, MAX_AMOUNT);
        }

        /** Reads one line of text, and replaces its control characters. */
        String line(int maxBytes) throws IOException {
            return Texts.cleaned(text(maxBytes), maxBytes);
        }

        /** Like {@link #line}, but keeps line feeds. */
        String lines(int maxBytes) throws IOException {
            return Texts.cleanedLines(text(maxBytes), maxBytes);
        }

        private String text(int maxBytes) throws IOException {
            return new String(bytes(maxBytes, "text"), StandardCharsets.UTF_8);
        }
    }
}
