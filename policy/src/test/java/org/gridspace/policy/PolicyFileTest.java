package org.gridspace.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyFileTest {
    @Test
    void parse_wholeGrammar_keepsEverythingInOrder() throws Exception {
        PolicyFile file = PolicyFile.parse("p", """
            /* two
               lines */
            grant codeBase "file:/a/b.jar" { // a comment
                permission java.util.PropertyPermission "a\\\\b", "read";
            };
            GRANT {
                Permission java.lang.RuntimePermission "x";
                permission some.Other;
            };
            """);
        assertThat(file.grants())
                .containsExactly(
                        new Grant(
                                "file:/a/b.jar",
                                new PolicyFilePosition(3, 1),
                                java.util.List.of(new PermissionEntry(
                                        "java.util.PropertyPermission",
                                        "a\\b",
                                        "read",
                                        new PolicyFilePosition(4, 16),
                                        new PolicyFilePosition(4, 45)))),
                        new Grant(
                                null,
                                new PolicyFilePosition(6, 1),
                                java.util.List.of(
                                        new PermissionEntry(
                                                "java.lang.RuntimePermission",
                                                "x",
                                                null,
                                                new PolicyFilePosition(7, 16),
                                                new PolicyFilePosition(7, 44)),
                                        new PermissionEntry(
                                                "some.Other",
                                                null,
                                                null,
                                                new PolicyFilePosition(8, 16),
                                                new PolicyFilePosition(8, 16)))));
    }

    @Test
    void parse_properties_areExpanded() throws Exception {
        PolicyFile file = PolicyFile.parse(
                "p",
                "grant { permission java.io.FilePermission \"${java.home}${/}x$y/${gridspace.scratch}\", \"read\"; };");
        assertThat(file.grants().get(0).permissions().get(0).target())
                .isEqualTo(System.getProperty("java.home") + "/x$y//scratch");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
        permit {};                                        | p:1:1: expected 'grant', found 'permit'
        keystore "x";                                     | p:1:1: keystore is refused
        grant signedBy "me" {};                           | p:1:7: signedBy is refused
        grant principal a.B "me" {};                      | p:1:7: principal is refused
        grant codeBase {};                                | p:1:16: expected the code base in quotes, found '{'
        grant { permission };                             | p:1:20: expected the class of a permission, found '}'
        grant { permission a.B "x" }                      | p:1:28: expected ';', found '}'
        grant { permission a.B "x", "y", signedBy "z"; }; | p:1:34: signedBy is refused
        grant { permission a.B "x", signedBy "z"; };      | p:1:29: signedBy is refused
        grant { a.B "x"; };                               | p:1:9: expected 'permission' or '}', found 'a.B'
        grant {                                           | p:1:8: expected 'permission' or '}', found the end of the file
        grant { }                                         | p:1:10: expected ';', found the end of the file
        grant { permission a.B "x                         | p:1:24: unterminated string
        grant { permission a.B "\\x"; };                  | p:1:26: unknown escape 'x' after \\: the valid escapes are \\n \\t \\\\ \\"
        grant { permission a.B "x\\                       | p:1:24: unterminated string
        grant { permission a.B 'x'; };                    | p:1:24: strings must use double quotes, not single quotes
        grant { permission a.B "x" "y"; };                | p:1:28: expected ';', found "y"
        grant { permission a.B "x"; }; };                 | p:1:32: expected 'grant', found '}'
        grant { grant { }; };                             | p:1:9: expected 'permission' or '}', found 'grant'
        grant { { permission a.B; }; };                   | p:1:9: expected 'permission' or '}', found '{'
        grant { permission a.B, "read"; };                | p:1:25: expected ';', found "read"
        grant { permission a.B; } grant { };              | p:1:27: expected ';', found 'grant'
        grant codeBase "a" codeBase "b" { };              | p:1:20: codeBase is given twice
        grant codeBase "a", signedBy "b" { };             | p:1:21: signedBy is refused
        keystorePasswordURL "x";                          | p:1:1: keystorePasswordURL is refused
        grant { permission a.B "${}"; };                  | p:1:24: the property '' is not set
        grant { permission a.B /x/; };                    | p:1:24: unexpected character '/'
        grant { permission a.B "x"; } ; ;                 | p:1:33: expected 'grant', found ';'
        grant {}                                    | p:1:8: unexpected character U+0001
        grant { };                                   | p:1:6: unexpected character U+00A0
        grant { permission a.B "${no.such.thing}"; };     | p:1:24: the property 'no.such.thing' is not set
        grant { permission a.B "${x"; };                  | p:1:24: '${' without '}'
        grant { permission a.B "${{alias}}"; };           | p:1:24: ${{…}} is refused
        grant { /* }                                      | p:1:9: unterminated comment
        grant { ! }                                       | p:1:9: unexpected character '!'
        """)
    void parse_wrongText_namesFileLineAndColumn(String text, String message) {
        assertThatThrownBy(() -> PolicyFile.parse("p", text))
                .isInstanceOf(PolicyProblem.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void parse_wrongTextFurtherDown_countsLinesAndColumns() {
        assertThatThrownBy(() -> PolicyFile.parse("p", "// one\ngrant {\n  permission x.Y \"a\",, \"b\";\n};"))
                .isInstanceOfSatisfying(PolicyProblem.class, e -> {
                    assertThat(e.file()).isEqualTo("p");
                    assertThat(e.line()).isEqualTo(3);
                    assertThat(e.column()).isEqualTo(22);
                    assertThat(e.getMessage()).doesNotContain("\n");
                });
    }

    @Test
    void read_missingFile_isAProblemThatNamesIt(@TempDir Path dir) {
        Path missing = dir.resolve("none.policy");
        assertThatThrownBy(() -> PolicyFile.read(missing))
                .isInstanceOf(PolicyProblem.class)
                .hasMessage(missing + ": there is no such policy file; check the path");
    }

    @Test
    void read_directoryOrNoText_isAProblem(@TempDir Path dir) throws Exception {
        assertThatThrownBy(() -> PolicyFile.read(dir)).isInstanceOf(PolicyProblem.class);
        Path binary = Files.write(dir.resolve("b.policy"), new byte[] {(byte) 0xff, (byte) 0xfe, 0x41});
        assertThatThrownBy(() -> PolicyFile.read(binary))
                .isInstanceOf(PolicyProblem.class)
                .hasMessage(binary + ": the policy is not text in UTF-8; save it as UTF-8");
        Path latin = Files.write(
                dir.resolve("latin.policy"), "grant {\r\n // Z\u00fcrich".getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> PolicyFile.read(latin)).hasMessageContainingAll(latin.toString(), "save it as UTF-8");
        assertThatThrownBy(() -> PolicyFile.read(dir))
                .hasMessage(dir + ": is a directory, not a policy file; add the file's name");
    }

    @Test
    void read_pipe_isNotReadForEver() {
        assertThatThrownBy(() -> PolicyFile.read(Path.of("/dev/zero"))).hasMessageContaining("is larger than");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void parse_eachKindOfLineEnd_endsCommentsAndCountsLines(String end) throws Exception {
        String text = String.join(end, "// a comment", "grant { // another", "permission a.B;", "};", "");
        assertThat(PolicyFile.parse("p", text)
                        .grants()
                        .get(0)
                        .permissions()
                        .get(0)
                        .classAt())
                .isEqualTo(new PolicyFilePosition(3, 12));
        assertThatThrownBy(() -> PolicyFile.parse("p", String.join(end, "grant {", "permission a.B \"x", "\";};")))
                .hasMessage("p:2:16: unterminated string");
        assertThatThrownBy(() -> PolicyFile.parse("p", String.join(end, "grant {", "permission a.B \"x\\", "\";};")))
                .hasMessage("p:2:16: unterminated string");
    }

    @Test
    void parse_emptyOrOnlyComments_grantsNothing() throws Exception {
        assertThat(PolicyFile.parse("p", "").grants()).isEmpty();
        assertThat(PolicyFile.parse("p", " /* a */ // b").grants()).isEmpty();
        assertThatThrownBy(() -> PolicyFile.parse("p", " \uFEFF")).hasMessage("p:1:2: unexpected character U+FEFF");
    }

    @Test
    void read_gigantic_isRefused(@TempDir Path dir) throws Exception {
        Path big = Files.writeString(
                dir.resolve("big.policy"), " ".repeat(PolicyFile.MAX_BYTES + 1), StandardCharsets.UTF_8);
        assertThatThrownBy(() -> PolicyFile.read(big))
                .isInstanceOf(PolicyProblem.class)
                .hasMessageContaining("larger");
    }

    @Test
    void standard_packed_isTheFileThatPeopleSee() throws Exception {
        assertThat(PolicyFile.standard().grants())
                .isNotEmpty()
                .isEqualTo(PolicyFile.read(Path.of("worker.policy")).grants());
    }
}
