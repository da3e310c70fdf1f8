package org.gridspace.cli.command.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.gridspace.client.consumer.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamAnswerTest {
    private static Verdict parse(String line) throws IOException {
        return StreamAnswer.parse(
                new ByteArrayInputStream(line.replace('\'', '"').getBytes(StandardCharsets.UTF_8)), "t");
    }

    @Test
    void parse_resultThatRepeatsTheInput_dropsAttemptAndTicket() throws IOException {
        assertThat(parse("{'ticket':'t','results':[{'class':'A','fields':{'ticket':'x'},'attempt':1,'ticket':'t'}]}"))
                .isEqualTo(new Verdict.Handled(List.of(Map.of("class", "A", "fields", Map.of("ticket", "x")))));
    }

    @Test
    void parse_otherKindsAsNullAndAWindowsLineEnd_isAnAnswer() throws IOException {
        assertThat(parse("{'ticket':'t','results':null,'fail':'no stock'}\r"))
                .isEqualTo(new Verdict.Failed("no stock"));
    }

    @Test
    void parse_reject_hasTheReason() throws IOException {
        assertThat(parse("{'ticket':'t','reject':'no address'}")).isEqualTo(new Verdict.Rejected("no address", null));
    }

    @Test
    void parse_postpone_hasTheDelay() throws IOException {
        assertThat(parse("{'ticket':'t','postpone':'30s'}"))
                .isEqualTo(new Verdict.Postponed("the command has postponed the entry", 30_000, true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                          | one JSON object
            loading the model                           | malformed JSON
            {'ticket':'t','results':[]} {}              | one JSON object
            {'results':[]}                              | ticket
            {'ticket':'earlier','results':[]}           | ticket
            {'ticket':'t'}                              | results, fail, reject, postpone
            {'ticket':'t','results':[],'fail':'x'}      | exactly one
            {'ticket':'t','results':{}}                 | array of entries
            {'ticket':'t','results':[null]}             | array of entries
            {'ticket':'t','fail':true}                  | must be a string
            {'ticket':'t','postpone':'30'}              | has no unit
            """)
    void parse_anyOtherLine_saysWhatIsWrong(String line, String problem) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse(line)).withMessageContaining(problem);
    }
}
