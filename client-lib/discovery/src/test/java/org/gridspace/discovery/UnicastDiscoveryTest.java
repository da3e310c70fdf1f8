package org.gridspace.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.jini.discovery.Discovery;
import com.sun.jini.discovery.UnicastResponse;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import net.jini.core.constraint.InvocationConstraints;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.io.MarshalledInstance;
import org.gridspace.keys.Identity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnicastDiscoveryTest {
    private static final int PATIENCE_MILLIS = 20_000;

    private final ServerSocket listening;

    UnicastDiscoveryTest() throws IOException {
        listening = new ServerSocket(0, 1, InetAddress.getByName(GridNetwork.LOOPBACK));
    }

    @AfterEach
    void close() throws IOException {
        listening.close();
    }

    /** The lookup service's side of one discovery exchange. */
    private interface Side {
        void answer(Socket socket) throws IOException;
    }

    /** The invocation handler of a fake lookup service proxy. */
    private record Handler(String name) implements InvocationHandler, Serializable {
        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) {
            return name;
        }
    }

    private static ServiceRegistrar registrar(InvocationHandler handler) {
        return (ServiceRegistrar) Proxy.newProxyInstance(
                Handler.class.getClassLoader(), new Class<?>[] {ServiceRegistrar.class}, handler);
    }

    private UnicastDiscovery.Response ask(int version, Side side) throws IOException {
        CompletableFuture<Void> served = CompletableFuture.runAsync(() -> {
            try (Socket socket = listening.accept()) {
                side.answer(socket);
                socket.shutdownOutput();
                socket.getInputStream().readAllBytes();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
        try (var socket = UnicastDiscovery.connect(
                new TrackerAddress(GridNetwork.LOOPBACK, listening.getLocalPort()), Identity.ANONYMOUS)) {
            return UnicastDiscovery.askForSession(socket, Identity.ANONYMOUS, version, PATIENCE_MILLIS);
        } finally {
            served.handle((done, problem) -> null).join();
        }
    }

    /** Returns a server side that responds as River's Reggie does. */
    private static Side lookupService(ServiceRegistrar registrar) {
        return socket -> {
            int version = new DataInputStream(socket.getInputStream()).readInt();
            Discovery protocol = version == 1 ? Discovery.getProtocol1() : Discovery.getProtocol2(null);
            var response = new UnicastResponse("grid_space_1", 4160, new String[] {"a", "b"}, registrar);
            protocol.handleUnicastDiscovery(response, socket, InvocationConstraints.EMPTY, null, java.util.Set.of());
        };
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void ask_eitherVersion_findsTheLookupService(int version) throws Exception {
        UnicastDiscovery.Response answer = ask(version, lookupService(registrar(new Handler("found"))));

        assertThat(answer.groups()).containsExactly("a", "b");
        assertThat(answer.session()).isNull();
        assertThat(answer.found(null, Identity.ANONYMOUS).registrar()).hasToString("found");
        assertThat(answer.tracker())
                .isEqualTo(
                        version == 1
                                ? new TrackerAddress(GridNetwork.LOOPBACK, listening.getLocalPort())
                                : new TrackerAddress("grid_space_1", 4160));
    }

    @Test
    void found_sameProcessAsBefore_keepsItsProxy() throws Exception {
        Side same = lookupService(registrar(new Handler("same")));
        UnicastDiscovery.DiscoveredTracker before = ask(2, same).found(null, Identity.ANONYMOUS);

        UnicastDiscovery.DiscoveredTracker again = ask(1, same).found(before, Identity.ANONYMOUS);
        assertThat(again.registrar()).isSameAs(before.registrar());
        assertThat(again.isSame(before)).isTrue();

        UnicastDiscovery.DiscoveredTracker other =
                ask(2, lookupService(registrar(new Handler("other")))).found(before, Identity.ANONYMOUS);
        assertThat(other.isSame(before)).isFalse();
    }

    /** A class that must never be deserialized. Its {@code toString} reveals it if it is. */
    private static final class Stranger implements Serializable {
        private static final long serialVersionUID = 1L;
        private final java.net.URL unwanted;

        Stranger(java.net.URL unwanted) {
            this.unwanted = unwanted;
        }

        @Override
        public String toString() {
            return "made of " + unwanted;
        }
    }

    @Test
    void found_proxyOfOtherClasses_isRefused() throws Exception {
        var stranger = new Stranger(new java.net.URL("http://127.0.0.1/"));
        UnicastDiscovery.Response answer = ask(2, socket -> {
            new DataInputStream(socket.getInputStream()).readNBytes(22);
            var out = new DataOutputStream(socket.getOutputStream());
            head(out, 0);
            new ObjectOutputStream(out).writeObject(new MarshalledInstance(stranger));
        });
        assertThatThrownBy(() -> answer.found(null, Identity.ANONYMOUS)).isInstanceOf(IOException.class);
    }

    private static void head(DataOutputStream out, int groups) throws IOException {
        out.writeInt(2);
        out.writeLong(0x760F15CB7490CE36L);
        out.writeUTF("host");
        out.writeShort(1);
        out.writeInt(groups);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1_001, Integer.MAX_VALUE})
    void ask_absurdNumberOfGroups_isRefusedAtOnce(int groups) {
        assertThatThrownBy(() -> ask(2, socket -> {
                    new DataInputStream(socket.getInputStream()).readNBytes(22);
                    head(new DataOutputStream(socket.getOutputStream()), groups);
                }))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(groups + " groups");
    }

    @Test
    void ask_anotherObject_isNotMade() {
        assertThatThrownBy(() -> ask(
                        1, socket -> new ObjectOutputStream(socket.getOutputStream()).writeObject(new Handler("x"))))
                .isInstanceOf(IOException.class);
    }
}
