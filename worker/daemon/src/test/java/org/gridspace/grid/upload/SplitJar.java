package org.gridspace.grid.upload;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/**
 * The parts into which a master splits a jar.
 *
 * @param unsent the files and folders that are in neither part
 */
public record SplitJar(byte[] open, byte[] trusted, Set<String> unsent) {
    public static SplitJar of(Path jar) throws IOException {
        ClassPathSplitter split = ClassPathSplitter.ofJar(jar, OwnFileCriteria.UNKNOWN);
        var open = new ByteArrayOutputStream();
        var trusted = new ByteArrayOutputStream();
        split.writeOpen(open);
        split.writeTrusted(trusted);
        return new SplitJar(open.toByteArray(), trusted.toByteArray(), split.unsent());
    }
}
