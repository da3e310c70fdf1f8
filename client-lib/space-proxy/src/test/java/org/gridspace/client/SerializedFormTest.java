package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import net.jini.core.event.EventRegistration;
import net.jini.core.lease.Lease;
import net.jini.core.transaction.server.ServerTransaction;
import net.jini.lookup.entry.Name;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that serialized forms stay compatible, because programs store them and send them to other releases. The first
 * release wrote {@code serialized-1.txt}.
 */
class SerializedFormTest {
    private static final Map<String, byte[]> KEPT = kept();
    private static final SpaceAddress ADDRESS = new SpaceAddress(
            "space.example",
            4711,
            UUID.fromString("6b6c6d6e-0102-4304-8506-0708090a0b0c"),
            "kept",
            List.of(new SpaceAddress.Replica("other.example", 4712)));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "address",
                "proxy",
                "guarded-proxy",
                "lease",
                "guarded-lease",
                "registration",
                "event",
                "snapshot",
                "manager",
                "transaction",
                "administration",
                "refused-request",
                "lost-hold"
            })
    void value_readAndWritten_hasTheSameBytes(String name) throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(read(name));
        }
        assertThat(bytes.toByteArray()).isEqualTo(KEPT.get(name));
    }

    @Test
    void proxy_read_isOfTheSameSpace() throws Exception {
        assertThat(read("address")).isEqualTo(ADDRESS);
        assertThat(((RemoteSpace) read("proxy")).address()).isEqualTo(ADDRESS);
        assertThat(((SpaceTransactions) read("manager")).address()).isEqualTo(ADDRESS);
        assertThat(read("administration")).isEqualTo(new RemoteSpace(ADDRESS).getAdmin());
        assertThat(((ServerTransaction) read("transaction")).mgr).isEqualTo(new SpaceTransactions(ADDRESS));
    }

    @Test
    void guardedProxy_read_isGuarded() throws Exception {
        assertThat(((RemoteSpace) read("guarded-proxy")).guards())
                .isEqualTo(new Guards(List.of(new Request.Guard("scene", 7))));
    }

    @Test
    void lease_read_isOfTheSameEntry() throws Exception {
        var lease = (SpaceLease) read("guarded-lease");
        assertThat(lease).hasToString("lease of entry 5 in " + ADDRESS);
        assertThat(lease.getExpiration()).isEqualTo(Lease.FOREVER);
    }

    @Test
    void registration_read_hasItsSourceAndLease() throws Exception {
        var registration = (EventRegistration) read("registration");
        assertThat(registration.getSource()).isEqualTo(new RemoteSpace(ADDRESS));
        assertThat(registration.getLease())
                .hasToString("lease of registration " + registration.getID() + " in " + ADDRESS);
    }

    @Test
    void entries_read_areTheSame() throws Exception {
        assertThat(((EntryAvailable) read("event")).getEntry()).isEqualTo(new Name("heard"));
        assertThat(((SnapshotEntry) read("snapshot")).packedFor(ADDRESS.spaceId()))
                .isEqualTo(SpaceClients.codec().pack(new Name("kept")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ended-session", "wrong-space", "led-elsewhere"})
    void failure_read_hasItsCause(String name) throws Exception {
        var problem = (Exception) read(name);
        assertThat(problem.getCause()).isInstanceOf(IOException.class);
        assertThat(problem.getCause().getMessage()).isNotBlank();
    }

    private static Object read(String name) throws IOException, ClassNotFoundException {
        try (var in = new ObjectInputStream(new ByteArrayInputStream(Objects.requireNonNull(KEPT.get(name))))) {
            return in.readObject();
        }
    }

    private static Map<String, byte[]> kept() {
        try (InputStream in = SerializedFormTest.class.getResourceAsStream("serialized-1.txt")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split(" "))
                    .collect(Collectors.toMap(
                            line -> line[0], line -> Base64.getDecoder().decode(line[1])));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
