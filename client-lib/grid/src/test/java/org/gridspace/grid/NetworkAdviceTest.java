package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class NetworkAdviceTest {
    @Test
    void addTo_hostThatATaskDoesNotKnow_namesTheOption() {
        var thrown = new IllegalStateException("no weather", new UnknownHostException("api.example.org"));

        assertThat(NetworkAdvice.addTo(thrown)).isSameAs(thrown);
        assertThat(thrown.getSuppressed())
                .singleElement()
                .asString()
                .contains("LocalOptions.builder().network(", "SocketPermission");
    }

    @Test
    void addTo_otherFailures_staysAsItIs() {
        var refused = new IOException("down", new ConnectException("Connection refused"));

        assertThat(NetworkAdvice.addTo(refused).getSuppressed()).isEmpty();
    }
}
