package org.gridspace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.gridspace.client.Postpone;
import org.gridspace.client.Reject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamAnswerTest {
    private static StreamAnswer parse(String line) throws IOException {
        return StreamAnswer.parse(
                new ByteArrayInputStream(line.replace('\'', '"').getBytes(StandardCharsets.UTF_8)), "t");
    }

    @Test
    void parse_resultThatRepeatsTheInput_dropsAttemptAndTicket() throws IOException {
        assertThat(parse("{'ticket':'t','results':[{'class':'A','fields':{'ticket':'x'},'attempt':1,'ticket':'t'}]}"))
                .isEqualTo(new StreamAnswer.Results(List.of(Map.of("class", "A", "fields", Map.of("ticket", "x")))));
    }

    @Test
    void parse_otherKindsAsNullAndAWindowsLineEnd_isAnAnswer() throws IOException {
        assertThat(parse("{'ticket':'t','results':null,'fail':'no stock'}\r"))
                .isEqualTo(new StreamAnswer.Failed("no stock"));
    }

    @Test
    void throwIfDecided_reject_throwsWithTheReason() throws IOException {
        assertThatThrownBy(parse("{'ticket':'t','reject':'no address'}")::throwIfDecided)
                .isInstanceOf(Reject.class)
                .hasMessage("no address");
    }

    @Test
    void throwIfDecided_postpone_throwsWithTheDelay() throws IOException {
        assertThatThrownBy(parse("{'ticket':'t','postpone':'30s'}")::throwIfDecided)
                .isInstanceOfSatisfying(
                        Postpone.class, thrown -> assertThat(thrown.delay()).isEqualTo(Duration.ofSeconds(30)));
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
