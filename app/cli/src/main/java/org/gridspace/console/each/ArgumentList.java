package org.gridspace.console.each;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.gridspace.disk.TextFileDecoder;
import org.jspecify.annotations.Nullable;

/** Reads arguments as they arrive. Lines may have CRLF, and a byte order mark for UTF-8 or UTF-16. Confined to one thread. */
final class ArgumentList implements Iterator<String> {
    /** Linux passes no longer command to a shell. */
    private static final int MAX_LENGTH = 128 << 10;

    private final InputStream in;
    private final int separator;
    private @Nullable Reader utf16; // other lists stay bytes, because a file name need not be UTF-8
    private @Nullable String next;
    private boolean hasBegun;

    /** @param endsWithNul whether arguments end with a null byte, and are then taken as they are */
    ArgumentList(InputStream in, boolean endsWithNul) {
        this.in = new BufferedInputStream(in);
        this.separator = endsWithNul ? 0 : '\n';
    }

    @Override
    public boolean hasNext() {
        try {
            if (!hasBegun && separator != 0) {
                Charset charset = TextFileDecoder.skipMark(in);
                utf16 = charset.equals(StandardCharsets.UTF_8) ? null : new InputStreamReader(in, charset);
            }
            hasBegun = true;
            next = next == null ? read() : next;
            return next != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private @Nullable String read() throws IOException {
        var bytes = new ByteArrayOutputStream();
        var text = new StringBuilder();
        int c = utf16 == null ? in.read() : utf16.read();
        if (c < 0) {
            return null;
        }
        for (; c >= 0 && c != separator; c = utf16 == null ? in.read() : utf16.read()) {
            if (c == 0) {
                throw new IllegalArgumentException(
                        "an argument contains a null byte; use -0 if such bytes separate the arguments, or save the list as UTF-8");
            } else if (bytes.size() + text.length() == MAX_LENGTH) {
                throw new IllegalArgumentException(
                        "an argument is longer than " + MAX_LENGTH + " bytes; put each on a line of its own");
            } else if (utf16 == null) {
                bytes.write(c);
            } else {
                text.append((char) c);
            }
        }
        String line = text + ShellText.decode(bytes.toByteArray());
        return separator != 0 && line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
    }

    @Override
    public String next() {
        String argument = hasNext() ? next : null;
        if (argument == null) {
            throw new NoSuchElementException();
        }
        next = null;
        return argument;
    }
}
