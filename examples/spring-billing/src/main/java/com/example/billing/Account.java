package com.example.billing;

import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

/** A customer's account. Its version keeps a request and a job from overwriting each other's changes. */
@Entity
public class Account {
    /** The state of a subscription. */
    public enum Plan {
        TRIAL,
        PAID,
        EXPIRED
    }

    @Id
    public String id;

    @Enumerated(EnumType.STRING)
    public Plan plan = Plan.TRIAL;

    public int lastPayment;

    @Version
    Long version;

    Account() {}

    Account(String id) {
        this.id = id;
    }

    void endTrial() {
        if (plan == Plan.TRIAL) {
            plan = Plan.EXPIRED;
        }
    }

    /** Ignores a payment that has already been booked. */
    void book(int payment) {
        lastPayment = Math.max(lastPayment, payment);
    }
}
