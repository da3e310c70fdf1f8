package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.gridspace.policy.PolicyProblem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a policy that grants one host and port: a task can connect there with every API, and nowhere else. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GrantedNetworkIT {
    private static final JobJar JAR = JobJar.of(NetworkTasks.class);
    private static final List<String> APIS = List.of("socket", "timed", "channel", "selector", "asynchronous");

    private ServerSocket granted;
    private ServerSocket other;
    private SandboxRule rule;

    @BeforeAll
    void listen() throws IOException {
        granted = greeter(InetAddress.getLoopbackAddress());
        other = greeter(InetAddress.getLoopbackAddress());
        rule = new SandboxRule("30s", "30s", grant("localhost", granted));
    }

    @AfterAll
    void close() throws IOException {
        rule.close();
        granted.close();
        other.close();
    }

    private static String grant(String host, ServerSocket server) {
        return "permission java.net.SocketPermission \"" + host + ":" + server.getLocalPort() + "\", \"connect\";";
    }

    /** Starts a server that sends a greeting to every client until it is closed. */
    private static ServerSocket greeter(InetAddress address) throws IOException {
        ServerSocket server = new ServerSocket();
        server.bind(new InetSocketAddress(address, 0));
        Thread thread = new Thread(() -> {
            while (!server.isClosed()) {
                try (Socket socket = server.accept()) {
                    socket.getOutputStream().write("hello".getBytes(StandardCharsets.UTF_8));
                } catch (IOException e) {
                    continue; // the server is closed, or the client has disconnected
                }
            }
        });
        thread.setDaemon(true);
        thread.start();
        return server;
    }

    private static Object run(SandboxProcess sandboxProcess, Object task) throws Exception {
        TaskReply reply = sandboxProcess.run(JobJar.serialized(task));
        assertThat(reply).isInstanceOf(TaskReply.Returned.class);
        return JobJar.deserialized(((TaskReply.Returned) reply).value());
    }

    private static void assertGreets(SandboxProcess sandboxProcess, String host, int port) throws Exception {
        for (String api : APIS) {
            assertThat(run(sandboxProcess, new NetworkTasks.Greet(api, host, port)))
                    .as("%s to %s", api, host)
                    .isEqualTo("hello");
        }
    }

    @ParameterizedTest
    @EnumSource(value = SandboxLevel.class, names = "OS")
    void connect_toWhatIsGranted_worksByEveryApi(SandboxLevel level) throws Exception {
        try (SandboxProcess sandboxProcess = rule.at(level).borrow()) {
            sandboxProcess.load(JAR.sha256(), JAR.bytes());
            assertGreets(sandboxProcess, "localhost", granted.getLocalPort());
            assertGreets(sandboxProcess, "127.0.0.1", granted.getLocalPort());
        }
    }

    @ParameterizedTest
    @EnumSource(value = SandboxLevel.class, names = "OS")
    void everythingElse_fails(SandboxLevel level) throws Exception {
        try (SandboxProcess sandboxProcess = rule.at(level).borrow()) {
            sandboxProcess.load(JAR.sha256(), JAR.bytes());
            assertThat(run(
                            sandboxProcess,
                            new NetworkTasks.Overreach("localhost", granted.getLocalPort(), other.getLocalPort())))
                    .isEqualTo("");
        }
    }

    @ParameterizedTest
    @EnumSource(value = SandboxLevel.class, names = "OS")
    void connect_toAnIpv6Address_works(SandboxLevel level) throws Exception {
        InetAddress six = InetAddress.getByName("::1");
        try (ServerSocket server = greeter(six);
                SandboxRule rule6 = new SandboxRule("30s", "30s", grant("[::1]", server));
                SandboxProcess sandboxProcess = rule6.at(level).borrow()) {
            sandboxProcess.load(JAR.sha256(), JAR.bytes());
            assertGreets(sandboxProcess, "::1", server.getLocalPort());
            assertThat(run(sandboxProcess, new NetworkTasks.Greet("socket", "127.0.0.1", granted.getLocalPort())))
                    .asString()
                    .endsWith("Operation not permitted");
        }
    }

    @ParameterizedTest
    @EnumSource(value = SandboxLevel.class, names = "OS")
    void examine_childWithNetwork_reachesNothingElse(SandboxLevel level) throws Exception {
        try (SandboxProcess sandboxProcess = rule.at(level).borrow()) {
            assertThat(sandboxProcess.examine(other.getLocalPort())).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource("OS, Operation not permitted")
    void datagram_toTheGrantedPort_isRefused(SandboxLevel level, String outcome) throws Exception {
        try (SandboxProcess sandboxProcess = rule.at(level).borrow()) {
            sandboxProcess.load(JAR.sha256(), JAR.bytes());
            assertThat(run(sandboxProcess, new NetworkTasks.Datagram(granted.getLocalPort())))
                    .asString()
                    .endsWith(outcome);
        }
    }

    @Test
    void open_hostThatNobodyKnows_isAProblemWithItsPlace() throws Exception {
        String unknown = "permission java.net.SocketPermission \"nowhere.gridspace.invalid:80\", \"connect\";";
        try (SandboxRule nowhere = new SandboxRule("30s", "30s", unknown)) {
            assertThatThrownBy(() -> nowhere.at(SandboxLevel.PROCESS))
                    .isInstanceOf(PolicyProblem.class)
                    .hasMessageStartingWith("test.policy:10:42: cannot resolve 'nowhere.gridspace.invalid'");
        }
    }
}
