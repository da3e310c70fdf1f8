package org.gridspace.cli.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.disk.TextFileDecoder;

/** Reads the text of a source file, regardless of the encoding and line endings with which an editor saved it. */
final class SourceTextReader {

    private SourceTextReader() {}

    /**
     * Returns the text without a byte order mark, with Unix line endings, and with a leading {@code #!} line turned
     * into a comment.
     */
    static String read(Path file) throws IOException {
        String text = TextFileDecoder.toText(Files.readAllBytes(file));
        return text.startsWith("#!") ? "//" + text.substring(2) : text;
    }
}
