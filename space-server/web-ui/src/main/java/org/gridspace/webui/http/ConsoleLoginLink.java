package org.gridspace.webui.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.HttpsURLConnection;
import org.gridspace.common.Sha256;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.MemberSocket;
import org.gridspace.keys.NotAdmitted;

/**
 * A single-use login link for the web console. The browser that opens it is logged in as the member that requested the
 * link. Immutable.
 *
 * @param console the member that runs the console
 * @param fingerprint the SHA-256 fingerprint of the console's certificate, as browsers display it
 */
public record ConsoleLoginLink(URI link, Member console, String fingerprint) {
    static final String ROUTE = "/api/link";

    private static final int MAX_RESPONSE_BYTES = 4096;

    /**
     * Requests a link from a console.
     *
     * @param place {@code https://HOST:PORT}
     * @throws NotAdmitted if either side rejects the other
     */
    public static ConsoleLoginLink from(URI place, MemberCredentials keys) throws IOException {
        var connection = (HttpsURLConnection) place.resolve(ROUTE).toURL().openConnection(Proxy.NO_PROXY);
        try {
            connection.setSSLSocketFactory(keys.context().getSocketFactory());
            connection.setHostnameVerifier(
                    (host, session) -> true); // members are identified by certificate, not by host name
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout(MemberSocket.HANDSHAKE_MILLIS);
            connection.setReadTimeout(MemberSocket.HANDSHAKE_MILLIS);
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setDoOutput(true);
            connection.connect();
            var shown = (X509Certificate) connection.getServerCertificates()[0];
            Member console = keys.admit(shown);
            connection.getOutputStream().write("{}".getBytes(UTF_8));
            return new ConsoleLoginLink(link(connection), console, Sha256.hexOf(shown.getEncoded()));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("cannot read the response of the console", e);
        } finally {
            connection.disconnect();
        }
    }

    private static URI link(HttpsURLConnection connection) throws IOException {
        boolean isGiven = connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        InputStream in = isGiven ? connection.getInputStream() : connection.getErrorStream();
        JsonNode answer = ConsoleApi.JSON.readTree(in == null ? new byte[0] : in.readNBytes(MAX_RESPONSE_BYTES));
        if (!isGiven) {
            throw new NotAdmitted(answer.path("problem")
                    .asText("the console refused the request")
                    .replaceAll("\\p{Cntrl}", " "));
        }
        return URI.create(answer.path("link").asText());
    }

    /** Returns instructions for the user of the link. */
    public String advice() {
        String once = "the link can be used once, within " + ConsoleAuthenticator.LINK_LIFETIME.toMinutes()
                + " minutes, to log in to the console of " + console;
        return "https".equals(link.getScheme())
                ? once
                        + ". A browser that does not trust the grid's certificate authority will warn about the certificate; continue"
                        + " only if its SHA-256 fingerprint is " + fingerprint
                : once;
    }
}
