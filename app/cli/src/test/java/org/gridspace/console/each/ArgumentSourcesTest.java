package org.gridspace.console.each;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArgumentSourcesTest {
    private static Inputs table(String text) throws IOException {
        return new ArgumentSources(false, false, Pattern.compile(","), true, true)
                .read(List.of(), List.of(), new ByteArrayInputStream(text.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"id,file", "id, file ", "\"id\",\"file\"", "ID,File", "\ufeffid,file\r"})
    void withPositions_headerAsPeopleSaveIt_findsTheColumns(String header) throws IOException {
        assertThat(table(header + "\n1,a.txt\n").withPositions("{file.} {id}")).isEqualTo("{2.} {1}");
    }

    @Test
    void withPositions_missingColumn_isRefusedWithTheNames() throws IOException {
        Inputs inputs = table("id,path\n1,a.txt\n");

        assertThatThrownBy(() -> inputs.withPositions("cat {file}")).hasMessageContainingAll("file", "id, path");
    }

    @Test
    void withPositions_otherBraces_stay() throws IOException {
        String command = "${PATH} ${HOME} {} {#} {1} {a,b} awk '{print $1}' '{ print }'";

        assertThat(table("id,path\n1,a.txt\n").withPositions(command)).isEqualTo(command);
    }

    @Test
    void read_linesThatEndWithACarriageReturn_areRefused() {
        assertThatThrownBy(() -> table("id,file\r1,a.txt\r")).hasMessageContaining("LF or CRLF");
    }
}
