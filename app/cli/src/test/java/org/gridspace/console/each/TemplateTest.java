package org.gridspace.console.each;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TemplateTest {
    private static String expand(String command, String argument) {
        return Template.ofCommand(List.of(command), false, true).expand(List.of(argument), 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ">{}.out echo",
                "<{} wc",
                ">>{} echo",
                "2>{} ls",
                "&>{} ls",
                "cat<<<{}",
                "cat<{}",
                "$(cat<{})",
                "`<{}`",
                "ls|{}",
                "ls;{}",
                "ls&&{}",
                "A={} ls"
            })
    void expand_argumentAfterAnOperator_isQuoted(String command) {
        assertThat(expand(command, "a $(b)")).isEqualTo(command.replace("{}", "'a $(b)'"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "./{} x", "{}|wc", "{}>out", "({}) 2>&1"})
    void expand_argumentInTheNameOfTheProgram_isShellSyntax(String command) {
        assertThat(expand(command, "make all")).isEqualTo(command.replace("{}", "make all"));
    }

    @Test
    void expand_numberBeforeARedirection_isNoFileDescriptor() {
        assertThat(expand("echo {}>{}.txt", "2")).isEqualTo("echo 2''>2.txt");
    }
}
