package org.gridspace.travel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class TaskEnvelopeTest {
    @Test
    void of_whatWasWritten_isTheSame() {
        byte[] bytes = new TaskEnvelope(new byte[] {1}, new byte[] {2, 3}, new byte[] {4, 5, 6}, true).toByteArray();
        assertThat(TaskEnvelope.isEnvelope(bytes)).isTrue();
        TaskEnvelope read = TaskEnvelope.of(bytes);
        assertThat(read.environment()).containsExactly(1);
        assertThat(read.constant()).containsExactly(2, 3);
        assertThat(read.body()).containsExactly(4, 5, 6);
        assertThat(read.isBodyInBlob()).isTrue();
    }

    @Test
    void are_taskByJavaSerialization_isFalse() {
        assertThat(TaskEnvelope.isEnvelope(new byte[] {(byte) 0xac, (byte) 0xed, 0, 5, 0, 0, 0, 0, 0, 0, 0, 0, 0}))
                .isFalse();
    }

    @Test
    void of_partsLongerThanTheTask_isRefused() {
        byte[] bytes = new TaskEnvelope(new byte[1], new byte[1], new byte[1], false).toByteArray();
        ByteBuffer.wrap(bytes).putInt(4, Integer.MAX_VALUE);
        assertThatThrownBy(() -> TaskEnvelope.of(bytes)).isInstanceOf(IllegalArgumentException.class);
    }
}
