package com.example.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.web.server.ResponseStatusException;

@SpringBootTest(properties = "spring.datasource.url=jdbc:h2:mem:billing")
class BillingTest {
    @Autowired
    AccountController api;

    @Autowired
    Accounts accounts;

    @Autowired
    Mailer mailer;

    @BeforeEach
    void reset() {
        accounts.deleteAll();
        mailer.sent.clear();
    }

    @GridTest
    void signUp_rolledBack_plansNothing(TypedSpace space, GridClock clock) throws Exception {
        api.signUp("ada");
        assertThatThrownBy(() -> api.signUp("ada")).isInstanceOf(DataIntegrityViolationException.class);
        clock.awaitIdle();

        assertThat(mailer.sent).containsExactly("welcome ada");
        assertThat(space.count(Query.of(Jobs.TrialEnd.class)).total()).isOne();
    }

    @GridTest
    void trial_withoutAnUpgrade_endsAfterTwoWeeks(GridClock clock) throws Exception {
        api.signUp("ada");
        clock.advance(Duration.ofDays(14));
        clock.awaitIdle();
        assertThat(api.find("ada").plan).isEqualTo(Account.Plan.EXPIRED);
    }

    @GridTest
    void upgrade_onlyIfCommitted_cancelsTheEndOfTheTrial(TypedSpace space, GridClock clock) throws Exception {
        api.signUp("ada");
        api.signUp("bob");
        api.upgrade("ada", "4242");
        assertThatThrownBy(() -> api.upgrade("bob", "stolen")).isInstanceOf(ResponseStatusException.class);
        clock.awaitIdle();

        assertThat(space.count(Query.like(new Jobs.TrialEnd("ada"))).total()).isZero();
        assertThat(space.count(Query.like(new Jobs.TrialEnd("bob"))).total()).isOne();
    }

    @GridTest(faultRuns = 5)
    void payments_despiteFaults_areBooked(GridClock clock) throws Exception {
        api.signUp("ada");
        for (int number = 1; number <= 10; number++) {
            api.pay("ada", number);
        }
        clock.awaitIdle();
        assertThat(api.find("ada").lastPayment).isEqualTo(10);
    }

    @GridTest(faultRuns = 3)
    void nightlyRun_despiteFaults_sendsEachInvoiceAndOneReport(GridClock clock) throws Exception {
        for (int number = 0; number < 20; number++) {
            api.signUp("a" + number);
            api.upgrade("a" + number, "4242");
        }
        clock.advance(Duration.ofDays(2));
        for (int second = 0; second < 20; second++) {
            clock.awaitIdle();
            clock.advance(Duration.ofSeconds(1));
        }

        assertThat(mailer.sent).filteredOn(mail -> mail.startsWith("invoice")).hasSize(20);
        assertThat(mailer.sent).filteredOn(mail -> mail.startsWith("report")).hasSize(1);
    }
}
