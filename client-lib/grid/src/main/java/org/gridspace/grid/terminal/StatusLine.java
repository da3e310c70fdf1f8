package org.gridspace.grid.terminal;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gridspace.annotation.Internal;

/** Keeps lines that can be redrawn, one for each progress bar, below the other output on a terminal. Thread-safe. */
@Internal
public final class StatusLine {
    private static final String CURSOR_UP = "\u001b[A";

    /** More lines might not fit on the screen, and could then not be erased. */
    private static final int MAX_LINES = 10;

    private static final long LOCK_MILLIS = 500;

    private final Consumer<String> out;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Object, String> lines = new LinkedHashMap<>(); // guarded by lock, as are the next fields
    private List<String> drawn = List.of();
    private boolean isInForeignLine;
    private boolean isHidden;

    /** @param out prints and flushes text */
    public StatusLine(Consumer<String> out) {
        this.out = out;
    }

    /** Returns a status line on the current standard error. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // progress and task output belong on standard error
    public static StatusLine onStandardError() {
        return on(System.err);
    }

    /** Returns the status line that all progress bars on the terminal share. */
    public static StatusLine onTerminal() {
        return Terminal.statusLine();
    }

    /** Takes the bars off the screen while another process uses the terminal, or brings them back. */
    public void setHidden(boolean hides) {
        write(() -> {
            isHidden = hides;
            return erase() + draw();
        });
    }

    static StatusLine on(PrintStream stream) {
        return new StatusLine(text -> {
            stream.print(text);
            stream.flush();
        });
    }

    /** Adds or replaces the line of a bar. */
    public void show(Object bar, String line) {
        write(() -> {
            boolean isNew = lines.put(bar, line) == null;
            if (isHidden) {
                return "";
            } else if (isInForeignLine && isNew) { // the program may complete its line only after this bar has ended
                isInForeignLine = false;
                return System.lineSeparator() + draw();
            } else if (isInForeignLine) {
                return "";
            } else if (drawn.size() > 1 || lines.size() > 1) {
                return erase() + draw();
            }
            int excess = drawn.isEmpty() ? 0 : Terminal.widthOf(drawn.get(0)) - Terminal.widthOf(line);
            return "\r" + draw() + " ".repeat(Math.max(0, excess));
        });
    }

    /** Leaves the line of a bar on the screen, so that further output starts below it. */
    public void keep(Object bar) {
        write(() -> {
            String line = lines.remove(bar);
            if (line == null) {
                return "";
            }
            String text =
                    isInForeignLine || isHidden ? System.lineSeparator() + line : lines.isEmpty() ? "" : erase() + line;
            isInForeignLine = false;
            return text + System.lineSeparator() + draw();
        });
    }

    /** Prints complete lines above the bars. */
    public void print(String text) {
        write(() -> erase() + text + draw());
    }

    private void write(Supplier<String> text) {
        lock.lock();
        try {
            out.accept(text.get());
        } finally {
            lock.unlock();
        }
    }

    private String erase() {
        var text = new StringBuilder();
        for (int i = drawn.size() - 1; i >= 0; i--) {
            text.append('\r')
                    .append(" ".repeat(Terminal.widthOf(drawn.get(i))))
                    .append('\r')
                    .append(i > 0 ? CURSOR_UP : "");
        }
        drawn = List.of();
        return text.toString();
    }

    private String draw() {
        drawn = isInForeignLine || isHidden || lines.isEmpty()
                ? List.of()
                : lines.values().stream().limit(MAX_LINES).toList();
        return String.join(System.lineSeparator(), drawn);
    }

    /** Wraps a stream to the same terminal, so that its text appears above the bars. They wait for the end of a line. */
    public OutputStream above(OutputStream stream) {
        return new FilterOutputStream(stream) {
            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                writeAbove(stream, bytes, offset, length);
            }
        };
    }

    private void writeAbove(OutputStream stream, byte[] bytes, int offset, int length) throws IOException {
        if (length == 0 || lock.isHeldByCurrentThread() || !tryLock()) {
            stream.write(bytes, offset, length);
            return;
        }
        try {
            if (!drawn.isEmpty()) {
                out.accept(erase());
            }
            stream.write(bytes, offset, length);
            isInForeignLine = bytes[offset + length - 1] != '\n';
            if (!lines.isEmpty()) {
                stream.flush();
                out.accept(draw());
            }
        } finally {
            lock.unlock();
        }
    }

    /** Gives up after a while, because the program's streams may write to each other under their own locks. */
    private boolean tryLock() {
        try {
            return lock.tryLock() || lock.tryLock(LOCK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
