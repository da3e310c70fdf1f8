package org.gridspace.tracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PageServerTest {
    private static final PageServer.Page PAGE =
            new PageServer.Page("text/plain", () -> "content".getBytes(StandardCharsets.US_ASCII));

    private final TrackerThreads threads = new TrackerThreads();

    @AfterEach
    void stop() {
        threads.close();
    }

    private PageServer start(int port) throws IOException {
        return new PageServer(GridNetwork.LOOPBACK, port, Identity.ANONYMOUS, threads);
    }

    private static String raw(PageServer http, String request) throws IOException {
        try (Socket socket = new Socket(http.uri().getHost(), http.uri().getPort())) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            InputStream in = socket.getInputStream();
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private static String get(PageServer http, String path) throws IOException {
        return raw(http, "GET " + path + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
    }

    @Test
    void answer_pathsThatAreNotPages_areNotFound() throws Exception {
        PageServer http = start(0);
        http.serve("/page", PAGE);
        assertThat(get(http, "/page")).startsWith("HTTP/1.1 200").endsWith("\r\n\r\ncontent");
        assertThat(get(http, "/page?query")).startsWith("HTTP/1.1 200");
        for (String path : new String[] {"/", "/page/", "/page/../page", "//page", "/../../etc/passwd"}) {
            assertThat(get(http, path)).startsWith("HTTP/1.1 404");
        }
    }

    @Test
    void answer_pageFails_saysSoWithoutDetails() throws Exception {
        PageServer http = start(0);
        http.serve("/page", new PageServer.Page("text/plain", () -> {
            throw new IOException("a secret");
        }));
        assertThat(get(http, "/page")).startsWith("HTTP/1.1 500").doesNotContain("secret");
    }

    @Test
    void answer_clientsThatSendNothingOrHalfARequest_doNotBlockOthers() throws Exception {
        PageServer http = start(0);
        http.serve("/page", PAGE);
        Socket[] silent = new Socket[300];
        for (int i = 0; i < silent.length; i++) {
            silent[i] = new Socket(http.uri().getHost(), http.uri().getPort());
            silent[i].getOutputStream().write("GET /".getBytes(StandardCharsets.US_ASCII), 0, i % 6);
        }
        assertThat(get(http, "/page")).startsWith("HTTP/1.1 200");
        for (Socket socket : silent) {
            socket.close();
        }
    }

    @Test
    void start_portTaken_namesHostAndPort() throws Exception {
        PageServer http = start(0);
        int port = http.uri().getPort();
        assertThatThrownBy(() -> start(port))
                .isInstanceOf(BindException.class)
                .hasMessageContaining("127.0.0.1:" + port);
    }

    @Test
    void answer_otherMethodsAndMalformedRequests_getTheirStatus() throws Exception {
        PageServer http = start(0);
        http.serve("/page", PAGE);
        assertThat(raw(http, "HEAD /page HTTP/1.0\r\n\r\n"))
                .contains("200 OK", "Content-Length: 7")
                .endsWith("\r\n\r\n");
        assertThat(raw(http, "POST /page HTTP/1.1\r\nContent-Length: 4\r\n\r\nbody"))
                .startsWith("HTTP/1.1 405");
        assertThat(raw(http, "nonsense\r\n\r\n")).startsWith("HTTP/1.1 400");
        assertThat(get(http, "/%zz")).startsWith("HTTP/1.1 400");
    }

    @Test
    void close_freesThePortAtOnce() throws Exception {
        int port = 0;
        for (int i = 0; i < 20; i++) {
            try (var own = new TrackerThreads()) {
                var http = new PageServer("127.0.0.78", port, Identity.ANONYMOUS, own);
                port = http.uri().getPort();
                assertThat(get(http, "/")).startsWith("HTTP/1.1 404");
            }
        }
    }
}
