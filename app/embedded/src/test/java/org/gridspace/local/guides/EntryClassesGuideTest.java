package org.gridspace.local.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import net.jini.core.lease.Lease;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.FormerName;
import org.gridspace.client.Query;
import org.gridspace.client.RemovedFields;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.UnreadEntry;
import org.gridspace.client.Write;
import org.gridspace.junit.GridTest;

/** Runs the Java blocks of {@code docs/guides/entry-classes.md}. */
class EntryClassesGuideTest extends GuideFixture {
    private final List<Order> processed = new ArrayList<>();

    record Item(String name, int count) {}

    record Delivery(String id, Item gift, List<Item> items) {}

    public static class Order implements Entry {
        public String customer;
        public String state;
        public Integer amount;

        public Order() {}
    }

    record Cart(String customer, List<String> products) {}

    record Parcel(String id, String address, Integer grams) {}

    @RemovedFields("note")
    record Refund(String id, @FormerName("cents") long amountInCents) {}

    record Payment(String id, long cents) {}

    enum State {
        OPEN,
        PAID,
        SHIPPED,
        RETURNED
    }

    record Invoice(State state) {}

    record TrialEnd(String account) {}

    record TrialExpired(String account) {}

    EntryConsumer convert(TypedSpace typed) {
        return typed.consume(Query.of(TrialEnd.class), 1, old -> List.of(new TrialExpired(old.account())));
    }

    @GridTest
    void record_withRecordsThatAreNotSerializable_comesBackEqual() {
        var delivery = new Delivery("D-1", new Item("card", 1), List.of(new Item("pen", 2)));

        write(delivery);

        assertThat(ready(Delivery.class)).containsExactly(delivery);
    }

    @GridTest
    void condition_onAList_comparesItsElements() {
        typed.write(new Cart("ada", new ArrayList<>(List.of("pen"))), TypedSpace.FOREVER);
        Query<Cart> query = Query.of(Cart.class).where("products").is(List.of("pen"));

        assertThat(typed.contents(query)).containsExactly(new Cart("ada", List.of("pen")));
    }

    @GridTest
    void newField_isNullInOldEntries() throws Exception {
        write(oldVersion(Parcel.class, "record %s(String id, String address) {}", "P-1", "Elm"));

        assertThat(ready(Parcel.class)).containsExactly(new Parcel("P-1", "Elm", null));
    }

    @GridTest
    void declaredRenameAndRemoval_letATakeReadTheOldEntry() throws Exception {
        write(oldVersion(Refund.class, "record %s(String id, int cents, String note) {}", "R-1", 990, "late"));

        assertThat(typed.takeIfExists(Query.of(Refund.class), Duration.ZERO)).contains(new Refund("R-1", 990));
    }

    @GridTest
    void intThatBecameALong_keepsItsValue_andMatchesConditions() throws Exception {
        write(oldVersion(Payment.class, "record %s(String id, int cents) {}", "P-1", 990));

        assertThat(typed.contents(Query.of(Payment.class).where("cents").is(990L)))
                .containsExactly(new Payment("P-1", 990));
    }

    @GridTest
    void range_onAnEnum_followsItsConstants() {
        Stream.of(State.values()).forEach(state -> write(new Invoice(state)));

        assertThat(typed.contents(Query.of(Invoice.class).where("state").atLeast(State.SHIPPED)))
                .map(Invoice::state)
                .containsExactly(State.SHIPPED, State.RETURNED);
    }

    @GridTest(faultRuns = 5)
    void renamedClass_isConvertedOnce_andKeepsItsDueTime() throws Exception {
        write(new TrialEnd("ada"));
        typed.write(Write.of(new TrialEnd("bob")).after(Duration.ofDays(14)));

        convert(typed);

        pass(Duration.ofDays(13));
        assertThat(ready(TrialExpired.class)).containsExactly(new TrialExpired("ada"));
        pass(Duration.ofDays(1));
        assertThat(ready(TrialExpired.class)).containsExactly(new TrialExpired("ada"), new TrialExpired("bob"));
        assertThat(count(TrialEnd.class).total()).isZero();
    }

    private void process(Order order) {
        processed.add(order);
    }

    @GridTest
    void unreadableEntry_isWrittenBack_behindTheOthers() throws Exception {
        write(
                oldVersion(
                        Order.class,
                        "public class %s implements net.jini.core.entry.Entry { public String amount = \"many\"; }"),
                new Order());

        for (int i = 0; i < 2; i++) {
            try {
                process((Order) space.take(new Order(), null, 10_000));
            } catch (UnreadEntry e) {
                space.write(e.entry(), null, Lease.FOREVER);
            }
        }

        assertThat(processed).hasSize(1);
        assertThatThrownBy(() -> space.read(new Order(), null, 0)).isInstanceOf(UnreadEntry.class);
    }
}
