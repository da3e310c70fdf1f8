package com.example.billing;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.gridspace.client.Query;
import org.gridspace.client.Schedule;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.spring.SpaceListener;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Runs the background work of the service. */
@Component
class Jobs {
    record Welcome(String account) {}

    record TrialEnd(String account) {}

    record Payment(String account, int number) {}

    record Night(Instant due) {}

    record Invoice(Instant run, String account) {}

    record RunFinished(Instant run) {}

    private @Autowired Accounts accounts;
    private @Autowired Mailer mailer;

    Jobs(TypedSpace space) {
        space.limit(Invoice.class, 5, Duration.ofSeconds(1));
        space.schedule("invoices", Schedule.cron("0 2 * * *", ZoneId.of("Europe/Berlin")), Night::new);
    }

    @SpaceListener(threads = 4)
    void welcome(Welcome welcome) {
        mailer.send("welcome " + welcome.account());
    }

    @SpaceListener
    @Transactional
    void endTrial(TrialEnd end) {
        accounts.findById(end.account()).ifPresent(Account::endTrial);
    }

    @SpaceListener(threads = 4, oneAtATime = "account")
    @Transactional
    void book(Payment payment) {
        accounts.findById(payment.account()).orElseThrow().book(payment.number());
    }

    @SpaceListener
    List<Invoice> startRun(Night night) {
        List<Account> paying = accounts.findByPlan(Account.Plan.PAID);
        return paying.stream().map(each -> new Invoice(night.due(), each.id)).toList();
    }

    @SpaceListener(threads = 4)
    Write invoice(Invoice invoice) {
        mailer.send("invoice " + invoice.account() + " " + invoice.run());
        Query<Invoice> rest = Query.of(Invoice.class).where("run").is(invoice.run());
        return Write.of(new RunFinished(invoice.run())).unless(rest);
    }

    @SpaceListener
    void finish(RunFinished finished) {
        mailer.send("report " + finished.run());
    }
}
