package org.gridspace.weaving;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLConnection;
import java.security.CodeSource;
import java.security.cert.Certificate;

/**
 * A class file together with the code source in which a class loader found it.
 *
 * @param bytes the class file
 * @param source the code source, which must equal that of the other classes in the package because they must have the
 *     same signers
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record LocatedClassFile(byte[] bytes, CodeSource source) {
    /**
     * Reads the class file at a URL.
     *
     * @param path the path of the file within its jar or directory, which is the last part of the URL
     */
    public static LocatedClassFile at(URL url, String path) throws IOException {
        URLConnection connection = url.openConnection();
        try (InputStream in = connection.getInputStream()) {
            byte[] bytes = in.readAllBytes(); // a jar entry's signers are known only after it is read
            return new LocatedClassFile(bytes, source(url, path, connection));
        }
    }

    private static CodeSource source(URL url, String path, URLConnection connection) throws IOException {
        String location = url.toExternalForm();
        for (int names = path.split("/").length; names > 0; names--) {
            location = location.substring(0, location.lastIndexOf('/'));
        }
        location = location.startsWith("jar:") && location.endsWith("!")
                ? location.substring("jar:".length(), location.length() - 1)
                : location + "/";
        Certificate[] signers = connection instanceof JarURLConnection jar ? jar.getCertificates() : null;
        return new CodeSource(new URL(url, location), signers);
    }
}
