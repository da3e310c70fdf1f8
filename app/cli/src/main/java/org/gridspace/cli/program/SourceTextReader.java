package org.gridspace.cli.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.disk.TextFileDecoder;

/** Reads the text of a source file. */
final class SourceTextReader {

    private SourceTextReader() {}

    /**
     * Returns the text without a byte order mark, with Unix line endings, and with a leading {@code #!} line turned
     * into a comment.
     */
    static String read(Path file) throws IOException {
        String text = TextFileDecoder.toText(file, Files.readAllBytes(file));
        return text.startsWith("#!") ? "//" + text.substring(2) : text;
    }
}
