package com.example.billing;

import java.time.Duration;
import org.gridspace.client.Query;
import org.gridspace.client.Write;
import org.gridspace.spring.SpaceOutbox;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
@RequestMapping("/accounts/{id}")
class AccountController {
    private @Autowired Accounts accounts;
    private @Autowired SpaceOutbox outbox;

    /** If the account exists, the commit fails, and no second welcome is sent. */
    @PostMapping
    @Transactional
    void signUp(@PathVariable String id) {
        accounts.save(new Account(id));
        outbox.write(new Jobs.Welcome(id));
        outbox.write(Write.of(new Jobs.TrialEnd(id)).after(Duration.ofDays(14)));
    }

    @PostMapping("/upgrade")
    @Transactional
    void upgrade(@PathVariable String id, @RequestParam String card) {
        find(id).plan = Account.Plan.PAID;
        outbox.remove(Query.of(Jobs.TrialEnd.class).where("account").is(id));
        if (!card.matches("\\d+")) {
            throw new ResponseStatusException(HttpStatus.PAYMENT_REQUIRED, "the card was declined");
        }
    }

    @PostMapping("/payments/{number}")
    void pay(@PathVariable String id, @PathVariable int number) {
        outbox.write(Write.of(new Jobs.Payment(find(id).id, number)).once(id + "/" + number, Duration.ofDays(7)));
    }

    @GetMapping
    Account find(@PathVariable String id) {
        return accounts.findById(id).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }
}
