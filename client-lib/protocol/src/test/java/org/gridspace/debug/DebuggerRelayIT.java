package org.gridspace.debug;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.VMStartEvent;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the relay with a real JVM and the JDK's debugger interface. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DebuggerRelayIT {
    private DebuggerRelay relay;
    private Process jvm;

    /** Copies its input to its output. */
    static final class Echo {
        private Echo() {}

        public static void main(String[] args) throws IOException {
            for (int next = System.in.read(); next >= 0; next = System.in.read()) {
                echo(next);
            }
        }

        @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads the output
        private static void echo(int value) {
            System.out.write(value);
            System.out.flush();
        }
    }

    private void start(String option) throws IOException {
        relay = Objects.requireNonNull(DebuggerRelay.open(option, null));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        jvm = new ProcessBuilder(
                        java, relay.option(), "-cp", System.getProperty("java.class.path"), Echo.class.getName())
                .start();
    }

    @AfterEach
    void stop() {
        if (jvm != null) {
            jvm.destroyForcibly();
            relay.close();
        }
    }

    private VirtualMachine attach() throws Exception {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(each -> each.name().endsWith("SocketAttach"))
                .findFirst()
                .orElseThrow();
        var arguments = connector.defaultArguments();
        arguments.get("hostname").setValue("127.0.0.1");
        arguments.get("port").setValue(String.valueOf(relay.port()));
        return connector.attach(arguments);
    }

    private void send(int value) throws IOException {
        jvm.getOutputStream().write(value);
        jvm.getOutputStream().flush();
    }

    private void requireRunning() throws IOException {
        send(7);
        assertThat(jvm.getInputStream().read()).isEqualTo(7);
    }

    @Test
    void suspendedJvm_waitsForItsFirstDebugger_notForAConnectionWithoutAHandshake() throws Exception {
        start("-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=127.0.0.1:0");
        new Socket("127.0.0.1", relay.port()).close();

        VirtualMachine debugger = attach();

        assertThat(debugger.eventQueue().remove()).singleElement().isInstanceOf(VMStartEvent.class);
        assertThat(debugger.allThreads()).allMatch(ThreadReference::isSuspended);
        debugger.resume();
        requireRunning();
    }

    @Test
    void debuggers_oneAfterAnother_leaveNoBreakpointOrSuspendedThreadBehind() throws Exception {
        start("-Xrunjdwp:transport=dt_socket,server=y,suspend=n");
        requireRunning();
        for (int round = 0; round < 3; round++) {
            VirtualMachine debugger = attach();
            var echo = debugger.classesByName(Echo.class.getName()).get(0).methodsByName("echo");
            debugger.eventRequestManager()
                    .createBreakpointRequest(echo.get(0).location())
                    .enable();
            send(round);
            var hit =
                    (BreakpointEvent) debugger.eventQueue().remove().iterator().next();
            assertThat(hit.thread().frame(0).getArgumentValues()).hasToString("[" + round + "]");
            hit.thread().suspend();
            debugger.suspend();

            debugger.dispose();

            assertThat(jvm.getInputStream().read()).isEqualTo(round);
            requireRunning();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"transport=dt_socket,address=5005", "transport=dt_shmem,server=y,address=name"})
    void open_jvmWouldOpenNoPort_isNull(String settings) throws IOException {
        assertThat(DebuggerRelay.open("-agentlib:jdwp=" + settings, null)).isNull();
    }

    @Test
    void open_portIsTaken_namesIt() throws IOException {
        try (DebuggerRelay first = DebuggerRelay.open("-agentlib:jdwp=server=y", null)) {
            assertThatThrownBy(() -> DebuggerRelay.open("-agentlib:jdwp=server=y,address=" + first.port(), null))
                    .hasMessageContaining("debugger on " + first.port());
        }
    }
}
