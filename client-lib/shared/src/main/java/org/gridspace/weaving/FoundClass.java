package org.gridspace.weaving;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLConnection;
import java.security.CodeSource;
import java.security.cert.Certificate;

/**
 * A class file where a class loader has found it.
 *
 * @param bytes the class file
 * @param source the same as of the classes beside it: a package has one signer
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record FoundClass(byte[] bytes, CodeSource source) {
    /**
     * Reads it.
     *
     * @param path its name in its jar or folder, at the end of the URL
     */
    public static FoundClass at(URL url, String path) throws IOException {
        URLConnection connection = url.openConnection();
        try (InputStream in = connection.getInputStream()) {
            byte[] bytes = in.readAllBytes(); // a jar knows who has signed a file when that is read
            return new FoundClass(bytes, source(url, path, connection));
        }
    }

    private static CodeSource source(URL url, String path, URLConnection connection) throws IOException {
        String place = url.toExternalForm();
        for (int names = path.split("/").length; names > 0; names--) {
            place = place.substring(0, place.lastIndexOf('/'));
        }
        place = place.startsWith("jar:") && place.endsWith("!")
                ? place.substring("jar:".length(), place.length() - 1)
                : place + "/";
        Certificate[] signers = connection instanceof JarURLConnection jar ? jar.getCertificates() : null;
        return new CodeSource(new URL(url, place), signers);
    }
}
