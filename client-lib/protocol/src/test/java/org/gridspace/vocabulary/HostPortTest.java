package org.gridspace.vocabulary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {
    @ParameterizedTest
    @CsvSource({
        "grid_space_1:99,               grid_space_1,  99",
        "grid_space_1,                  grid_space_1,  4160",
        "10.0.0.5:99,                   10.0.0.5,      99",
        "[::1]:99,                      ::1,           99",
        "[::1],                         ::1,           4160",
        "::1,                           ::1,           4160",
        "2001:db8::5:1,                 2001:db8::5:1, 4160",
        "2001:db8:0:0:0:0:5:1:99,       2001:db8:0:0:0:0:5:1, 99",
        "[fe80::1%eth0]:99,             fe80::1%eth0,  99",
        "[fe80::1%25eth0]:99,           fe80::1%eth0,  99",
        "fe80::1%eth0,                  fe80::1%eth0,  4160",
        "fe80::1%eth0:99,               fe80::1%eth0,  99",
    })
    void parse_valid_isRead(String text, String host, int port) {
        assertThat(HostPort.parse(text, 4160)).isEqualTo(new HostPort(host, port));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ":",
                "host:",
                ":1",
                "host:x",
                "host:-1",
                "host:+1",
                "host:65536",
                "host:١",
                "a:b:1",
                "[::1",
                "[::1]99",
                "[]",
                "[host]:1",
                "a b:1",
                "h/x",
                "me@h",
                "[::1%]:1",
                "1:2:3"
            })
    void parse_invalid_isRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> HostPort.parse(text, 4160));
    }

    @Test
    void parse_addressThatMayHaveAPort_showsBothForms() {
        assertThatThrownBy(() -> HostPort.parse("2001:db8::1:4160", 4160))
                .hasMessageContaining("[2001:db8::1]:4160")
                .hasMessageContaining("[2001:db8::1:4160]");
    }

    @Test
    void parse_portMissingWhereThereMustBeOne_isRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> HostPort.parse("host"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"host", "grid_space_1", "::1", "fe80::1%eth0"})
    void toString_place_isReadBack(String host) {
        HostPort place = new HostPort(host, 65_535);
        assertThat(HostPort.parse(place.toString())).isEqualTo(place);
    }
}
