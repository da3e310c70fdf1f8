package org.gridspace.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.UUID;
import org.junit.jupiter.api.Test;

class ValueReplyEntryTest {
    private static final JobKey KEY = new JobKey(new byte[32]);

    private static ValueRequestEntry request(String value, boolean hasKey) {
        ValueRequestEntry request = ValueRequestEntry.template(new UUID(1, 2));
        request.value = value;
        request.hasKey = hasKey;
        return request;
    }

    @Test
    void text_needsTheNameOfTheValue() {
        ValueReplyEntry reply = ValueReplyEntry.to(request("one", false), KEY, "blob");

        assertThat(reply.text(request("one", false), null)).isEqualTo("blob");
        assertThatIllegalArgumentException().isThrownBy(() -> reply.text(request("other", false), null));
    }

    @Test
    void text_forATrustedWorker_mustComeFromAHolderOfTheKey_andConcernItsValue() {
        ValueRequestEntry asked = request("one", true);

        assertThat(ValueReplyEntry.to(asked, KEY, "blob").text(asked, KEY)).isEqualTo("blob");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ValueReplyEntry.to(asked, null, "forged").text(asked, KEY));
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        ValueReplyEntry.to(request("other", true), KEY, "blob").text(asked, KEY));
    }
}
