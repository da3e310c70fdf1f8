package org.gridspace.cli.command.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.gridspace.admin.entry.EntryBrowser.FieldCondition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ConditionArgumentsTest {
    @ParameterizedTest
    @ValueSource(strings = {"state==open", "state!==open", "state<>open"})
    void parse_operatorOfAnotherLanguage_isRefused(String argument) {
        assertThatThrownBy(() -> ConditionArguments.parse(List.of(argument)))
                .hasMessageContainingAll(argument, "!=", "string:");
    }

    @Test
    void parse_operatorInsideAValue_isText() {
        assertThat(ConditionArguments.parse(List.of("a=string:=x", "b=eA==", "c=<>"))
                        .conditions())
                .extracting(FieldCondition::value)
                .containsExactly("=x", "eA==", "<>");
    }

    @Test
    void why_secondEqualsSign_startsTheValue() {
        WhyCommand why = CommandLine.populateCommand(new WhyCommand(), "shop", "Cell", "a==x", "b=eA==");

        assertThat(why.lenientConditions().conditions())
                .extracting(FieldCondition::value)
                .containsExactly("=x", "eA==");
    }
}
