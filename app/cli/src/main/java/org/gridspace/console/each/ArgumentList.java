package org.gridspace.console.each;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** Reads arguments as they arrive. Lines may have CRLF, and a byte order mark for UTF-8 or UTF-16. Confined to one thread. */
final class ArgumentList implements Iterator<String> {
    /** Linux passes no longer command to a shell. */
    private static final int MAX_LENGTH = 128 << 10;

    private final InputStream in;
    private final int separator;
    private @Nullable Reader utf16;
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
                readMark();
            }
            hasBegun = true;
            next = next == null ? read() : next;
            return next != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void readMark() throws IOException {
        in.mark(3);
        int first = in.read();
        int two = first < 0xef ? 0 : first << Byte.SIZE | in.read();
        if (two == 0xefbb && in.read() == 0xbf) {
            return;
        }
        in.reset();
        utf16 = two == 0xfffe || two == 0xfeff ? new InputStreamReader(in, StandardCharsets.UTF_16) : null;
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
