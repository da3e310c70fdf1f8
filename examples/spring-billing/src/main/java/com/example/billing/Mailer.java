package com.example.billing;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Stands for a mail provider's web service. As with an idempotency key, a repeated mail is sent only once. */
@Component
class Mailer {
    final Set<String> sent = ConcurrentHashMap.newKeySet();

    void send(String mail) {
        if (sent.add(mail)) {
            LoggerFactory.getLogger(Mailer.class).info("Sent {}", mail);
        }
    }
}
