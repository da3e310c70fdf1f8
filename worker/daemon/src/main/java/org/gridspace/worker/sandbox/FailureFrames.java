package org.gridspace.worker.sandbox;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.common.Texts;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.policy.Resource;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.sandbox.runtime.protocol.Frame;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.jspecify.annotations.Nullable;

/** Decodes the frames in which a sandbox process reports a failure, and shortens their untrusted texts. Stateless. */
final class FailureFrames {
    private FailureFrames() {}

    /** Decodes {@link FrameType#THREW} or {@link FrameType#NOT_LOADABLE}. */
    static TaskReply reply(Frame frame) throws BadFrameException {
        String className = cut(frame.text(), SandboxProcessSettings.MAX_MESSAGE);
        TaskReply reply = frame.type() == FrameType.THREW
                ? new TaskReply.Threw(
                        className,
                        cutOrNull(frame.textOrNull(), SandboxProcessSettings.MAX_MESSAGE),
                        cut(frame.text(), SandboxProcessSettings.MAX_TRACE),
                        frame.bytes())
                : new TaskReply.NotLoadable(className, cut(frame.text(), SandboxProcessSettings.MAX_MESSAGE));
        frame.end();
        return reply;
    }

    /** Decodes {@link FrameType#LIMIT}. */
    static ExitReason limit(Frame frame) throws BadFrameException {
        String label = frame.text();
        String detail = Texts.cleaned(frame.text(), DeathCertificate.MAX_LINE);
        String trace = cutOrNull(frame.textOrNull(), SandboxProcessSettings.MAX_TRACE);
        frame.end();
        Resource limit = Resource.named(label)
                .orElseThrow(() -> new BadFrameException("the sandbox process reported an unknown limit name"));
        return ExitReason.reported(limit, detail, trace);
    }

    private static String cut(String text, int most) {
        return text.length() <= most ? text : text.substring(0, most);
    }

    private static @Nullable String cutOrNull(@Nullable String text, int most) {
        return text == null ? null : cut(text, most);
    }

    /** Decodes what an isolation check has reached. */
    static List<String> findings(Frame frame) throws BadFrameException {
        List<String> reached = new ArrayList<>();
        for (int left = frame.number(); left > 0; left--) {
            reached.add(frame.text());
        }
        return reached;
    }
}
