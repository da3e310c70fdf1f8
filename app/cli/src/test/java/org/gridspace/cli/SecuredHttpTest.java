package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.gridspace.keys.Tls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the HTTP server of a tracker in a grid with credentials. */
class SecuredHttpTest {
    private static HttpResponse<String> get(URI page, SSLContext context) throws Exception {
        return HttpClient.newBuilder()
                .sslContext(context)
                .build()
                .send(
                        HttpRequest.newBuilder(page)
                                .timeout(SecuredGrid.TIMEOUT)
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void page_isServedOverTls_onlyToMembers(@TempDir Path folder) throws Exception {
        var secured = new SecuredGrid("pages", folder);
        try {
            URI page = secured.pages().resolve("/peers");
            SSLContext stranger = SSLContext.getInstance(Tls.PROTOCOL);
            stranger.init(
                    null, new TrustManager[] {new Tls.VerifyingTrustManager((chain, engine, isServer) -> {})}, null);

            assertThat(page).hasScheme("https");
            assertThat(get(page, secured.admin().credentials().context()).body())
                    .contains("\"main\"");
            URI jar = page.resolve("/codebase/reggie-dl.jar");
            assertThat(get(jar, secured.admin().credentials().context()).body()).startsWith("PK");
            assertThat(get(page, stranger).statusCode()).isEqualTo(403);
        } finally {
            secured.close();
        }
    }
}
