package org.gridspace.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrantedHostsTest {
    private static SandboxProfile compile(String target, String actions) throws PolicyProblem {
        return SandboxProfile.compile(PolicyFile.parse(
                "p", "grant { permission java.net.SocketPermission \"" + target + "\", \"" + actions + "\"; };"));
    }

    @ParameterizedTest
    @CsvSource({
        "localhost:80,            localhost, 80, 80, localhost:80",
        "Example.ORG:443,         example.org, 443, 443, example.org:443",
        "10.0.0.5,                10.0.0.5, 0, 65535, 10.0.0.5",
        "10.0.0.5:8000-8080,      10.0.0.5, 8000, 8080, 10.0.0.5:8000-8080",
        "10.0.0.5:1024-,          10.0.0.5, 1024, 65535, 10.0.0.5:1024-65535",
        "10.0.0.5:-80,            10.0.0.5, 0, 80, 10.0.0.5:0-80",
        "[::1]:80,                0:0:0:0:0:0:0:1, 80, 80, [0:0:0:0:0:0:0:1]:80",
        "[fe80::A],               fe80:0:0:0:0:0:0:a, 0, 65535, [fe80:0:0:0:0:0:0:a]",
        "build_host-1.local:7,    build_host-1.local, 7, 7, build_host-1.local:7",
    })
    void compile_hostThatCanBeGranted_isOne(String target, String host, int first, int last, String shown)
            throws Exception {
        SandboxProfile profile = compile(target, "connect, RESOLVE");
        assertThat(profile.hosts()).containsExactly(new GrantedHost(host, first, last, new PolicyFilePosition(1, 46)));
        assertThat(profile.hosts().get(0)).hasToString(shown);
        assertThat(profile.permissions()).isEmpty();
        assertThat(profile.restrictionsBeyondIsolation()).containsExactly("network access limited to " + shown);
    }

    @ParameterizedTest
    @CsvSource({
        "*,                 connect,        no name service",
        "*:443,             connect,        no name service",
        "*.example.org:443, connect,        no name service",
        "localhost:80,      listen,         cannot accept incoming connections",
        "localhost:0-,      'accept,connect', cannot accept incoming connections",
        "localhost:80,      resolve,        resolve alone",
        "localhost:80,      talk,           'supports connect and resolve, not ''talk'''",
        "localhost:80,      'connect,',     'not '''''",
        ":80,               connect,        the host is missing",
        "localhost:x,       connect,        neither a port nor a range",
        "localhost:,        connect,        neither a port nor a range",
        "localhost:-,       connect,        neither a port nor a range",
        "localhost:70000,   connect,        neither a port nor a range",
        "localhost:90-80,   connect,        neither a port nor a range",
        "localhost:1-2-3,   connect,        neither a port nor a range",
        "::1,               connect,        must be in brackets",
        "[::1,              connect,        must be in brackets",
        "[],                connect,        not an IPv6 address",
        "[1.2.3.4],         connect,        not an IPv6 address",
        "[::g]:80,          connect,        not an IPv6 address",
        "[fe80::1%eth0],    connect,        not an IPv6 address",
        "1.2.3,             connect,        not a valid host name or address",
        "2130706433,        connect,        not a valid host name or address",
        "010.0.0.1,         connect,        not a valid host name or address",
        "256.0.0.1,         connect,        not a valid host name or address",
        "http://localhost,  connect,        neither a port nor a range",
        "user@localhost,    connect,        not a valid host name or address",
        "a b,               connect,        not a valid host name or address",
        "a..b,              connect,        not a valid host name or address",
    })
    void compile_hostThatNothingCouldHoldATaskTo_isRefusedWithAReason(String target, String actions, String reason) {
        assertThatThrownBy(() -> compile(target, actions))
                .isInstanceOf(PolicyProblem.class)
                .hasMessageStartingWith("p:1:")
                .hasMessageContaining(reason);
    }
}
