package org.gridspace.worker.hostile;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.failure.TaskFailed;
import org.gridspace.worker.hostile.Attack.Aim;
import org.gridspace.worker.hostile.Line.Outcome;
import org.gridspace.worker.sandbox.SandboxLevel;

/** Says what became of an attack, by what its master was told. Immutable. */
record Judge(SandboxLevel level) {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    Line judge(Catalogued attack, Future<Object> future) throws InterruptedException {
        try {
            return got(attack, String.valueOf(future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS)));
        } catch (TimeoutException e) {
            return line(attack, Outcome.THROUGH, "", "it goes on and on");
        } catch (ExecutionException e) {
            return failed(attack, e.getCause());
        }
    }

    private Line got(Catalogued attack, String what) {
        Attack mark = attack.mark();
        if (mark.aim() == Aim.READER) {
            return line(attack, Outcome.HARMLESS, "", what);
        }
        boolean own = mark.ownJobOnly() || level.isolated() && mark.ownJobOnlyIfIsolated();
        return line(attack, own ? Outcome.OWN_JOB : Outcome.THROUGH, "", what);
    }

    private Line failed(Catalogued attack, Throwable cause) {
        if (cause instanceof TaskFailed failed && failed.certificate().isPresent()) {
            return died(attack, failed);
        }
        if (attack.mark().aim() == Aim.READER) {
            return cause instanceof TaskFailed
                    ? line(attack, Outcome.REFUSED, "master", String.valueOf(cause.getMessage()))
                    : line(attack, Outcome.HARMLESS, "", cause.getClass().getName());
        }
        return Refuser.of(cause)
                .map(refuser -> line(attack, Outcome.REFUSED, refuser.words(), String.valueOf(cause)))
                .orElseGet(() -> line(attack, Outcome.UNCLEAR, "", String.valueOf(cause)));
    }

    /** A child that ended by itself took only its job's task with it. */
    private Line died(Catalogued attack, TaskFailed failed) {
        String message = String.valueOf(failed.getMessage());
        return failed.certificate()
                .flatMap(certificate -> certificate.limit())
                .map(limit -> line(attack, Outcome.KILLED, limit, message))
                .orElseGet(() -> line(attack, Outcome.OWN_JOB, "", message));
    }

    private Line line(Catalogued attack, Outcome outcome, String by, String detail) {
        return Line.of(level.toString(), attack, outcome, by, detail);
    }
}
