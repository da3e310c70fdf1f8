package org.gridspace.console.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.disk.SavedText;

/** The characters of a source file, however an editor has saved it. Static functions. */
final class SourceText {

    private SourceText() {}

    /** The text, without a byte order mark, with nothing in the place of a first line that begins with {@code #!}, and with lines that end as on Linux. */
    static String read(Path file) throws IOException {
        String text = SavedText.of(Files.readAllBytes(file));
        return text.startsWith("#!") ? "//" + text.substring(2) : text;
    }
}
