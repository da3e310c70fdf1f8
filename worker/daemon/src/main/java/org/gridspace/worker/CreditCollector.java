package org.gridspace.worker;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.client.Query;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.Survey;
import org.gridspace.job.ThanksEntry;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;

/**
 * Collects from one space the credits ({@link ThanksEntry}) that record how much time other owners have contributed to
 * the jobs of this worker's owner. Thread-safe.
 */
final class CreditCollector {
    private final SpaceClient client;
    private final TaskAdmissionPolicy admission;
    private final UsageMeter usageMeter;
    private final ThanksEntry template;
    private final AtomicBoolean isStarted = new AtomicBoolean();

    CreditCollector(SpaceClient client, TaskAdmissionPolicy admission, UsageMeter usageMeter) {
        this.client = client;
        this.admission = admission;
        this.usageMeter = usageMeter;
        this.template = ThanksEntry.template(admission.owner());
    }

    /** Starts collecting, unless it has started or this worker lacks the rights, as a lender does. */
    void start() {
        MemberCredentials credentials = client.credentials();
        boolean isLender = credentials != null && credentials.member().roles().contains(Role.LENDER);
        if (!isLender && isStarted.compareAndSet(false, true)) { // a host would log each lender's denial as a warning
            new Survey(client)
                    .watch(List.of(Query.like(template)), this::take, () -> isStarted.set(false))
                    .whenComplete((lease, failure) -> {
                        if (failure == null) {
                            take();
                        } else if (RequestRefused.denialOf(failure) == null) {
                            isStarted.set(false);
                        }
                    });
        }
    }

    private void take() {
        client.take(template, 0)
                .future()
                .thenAccept(found -> found.ifPresent(thanks -> {
                    usageMeter.creditThanks(thanks, admission, client.credentials());
                    take();
                }));
    }
}
