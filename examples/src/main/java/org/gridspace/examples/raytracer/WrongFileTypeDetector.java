package org.gridspace.examples.raytracer;

import java.util.Map;
import java.util.TreeMap;

/**
 * Recognizes files that are not in the OBJ format by their first characters, so that the error message can name the
 * actual format. In this class's table of file signatures, U+FFFD stands for a byte that cannot be decoded.
 */
final class WrongFileTypeDetector {
    private static final Map<String, String> SIGNATURES = new TreeMap<>(Map.ofEntries(
            Map.entry("PK\u0003\u0004", "a ZIP archive; unpack it first"),
            Map.entry("\uFFFD\b", "a gzip file; unpack it first"),
            Map.entry("7z\uFFFD\uFFFD", "a 7z archive; unpack it first"),
            Map.entry("Rar!", "a RAR archive; unpack it first"),
            Map.entry("version https://git-lfs", "a Git LFS pointer; fetch the actual file first"),
            Map.entry("glTF", "a binary glTF file"),
            Map.entry("BLENDER", "a Blender file"),
            Map.entry("Kaydara FBX", "an FBX file"),
            Map.entry("; FBX", "an FBX file"),
            Map.entry("ply", "a PLY file"),
            Map.entry("solid", "an STL file"),
            Map.entry("OFF", "an OFF file"),
            Map.entry("newmtl", "an MTL material library; use the OBJ file that refers to it"),
            Map.entry("\uFFFDPNG", "a PNG image"),
            Map.entry("\uFFFD\uFFFD\uFFFD", "a JPEG image"),
            Map.entry("%PDF", "a PDF document"),
            Map.entry("{", "JSON, possibly a glTF file"),
            Map.entry("<", "XML or a web page")));

    private WrongFileTypeDetector() {}

    /**
     * Returns normally if the file could be an OBJ file.
     *
     * @param start the decoded beginning of the file
     * @throws ObjFormatException if the file is empty, binary or in another known format
     */
    static void check(String start) throws ObjFormatException {
        String text = start.stripLeading();
        if (text.isEmpty()) {
            throw new ObjFormatException("the file is empty");
        }
        for (Map.Entry<String, String> kind : SIGNATURES.entrySet()) {
            if (text.startsWith(kind.getKey())) {
                throw new ObjFormatException("expected a Wavefront OBJ file, but found " + kind.getValue());
            }
        }
        if (text.indexOf('\0') >= 0) {
            throw new ObjFormatException(
                    "expected a Wavefront OBJ file, but found binary data; if it is text, save it as UTF-8");
        }
    }
}
