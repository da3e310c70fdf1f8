package org.gridspace.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.junit.jupiter.api.Test;

/** Tests records inside entries that are not serializable. */
class DeclaredRecordsTest {
    record Item(String name, int count) {}

    record Key(int id) {}

    record Tag(String text) {}

    record Note(String text) {}

    record Box<T>(T content) {}

    record Tree(List<? extends Tree> children) {}

    record Wrapper(Tree tree) implements Serializable {}

    sealed interface Payment {}

    record Card(String number) implements Payment {}

    record Order(
            Map<Key, List<Item>> items, Set<Tag> tags, Optional<Box<Note>> note, Wrapper wrapper, Payment payment) {}

    @SuppressWarnings("ArrayRecordComponent") // the test compares the arrays itself
    record Crate(Item[][] items, List<Tag>[] tags) {}

    public static class Shipment implements Entry {
        private static final long serialVersionUID = 1L;

        @SuppressWarnings("serial")
        public Item item;
    }

    private final EntryCodec codec = new EntryCodec();

    @Test
    void unpackObject_recordsInEveryKindOfContainer_isEqual() throws Exception {
        var order = new Order(
                Map.of(new Key(1), List.of(new Item("bolt", 2))),
                Set.of(new Tag("a"), new Tag("b")),
                Optional.of(new Box<>(new Note("fragile"))),
                new Wrapper(new Tree(List.of(new Tree(List.of())))),
                new Card("1234"));
        assertThat(codec.unpackObject(codec.packObject(order))).isEqualTo(order);
    }

    @Test
    @SuppressWarnings({"unchecked", "rawtypes"})
    void unpackObject_recordsInArrays_areEqual() throws Exception {
        var crate = new Crate(new Item[][] {{new Item("nut", 1)}}, new List[] {List.of(new Tag("a"))});
        var read = (Crate) codec.unpackObject(codec.packObject(crate));
        assertThat(read.items()).isDeepEqualTo(crate.items());
        assertThat(read.tags()).isEqualTo(crate.tags());
    }

    @Test
    void unpack_recordInAnEntryClass_isEqual() throws Exception {
        var shipment = new Shipment();
        shipment.item = new Item("nut", 1);
        assertThat(((Shipment) codec.unpack(codec.pack(shipment))).item).isEqualTo(shipment.item);
    }

    @Test
    void encodeFor_equalMap_hasTheBytesOfTheField() {
        var small = new HashMap<Key, List<Item>>(1);
        var large = new HashMap<Key, List<Item>>(1_024);
        for (int i = 0; i < 5; i++) {
            small.put(new Key(9 * i), List.of(new Item("bolt", i)));
        }
        large.putAll(small);
        PackedEntry packed = codec.packObject(new Order(small, null, null, null, null));
        assertThat(codec.encodeFor(Order.class, 0, large)).isEqualTo(PackedFields.unpack(packed.fields(), 5)[0]);
    }

    @Test
    void pack_recordThatOnlyAnotherClassDeclares_isRefused() {
        codec.pack(new Shipment());
        assertThatThrownBy(() -> codec.pack(Holder.of(new Item("nut", 1))))
                .isInstanceOf(UnstorableValue.class)
                .hasMessageContainingAll("field value", Item.class.getName(), "does not declare");
    }

    @Test
    void unpack_recordThatOnlyAnotherClassDeclares_isRefused() {
        byte[] item = codec.encodeFor(Shipment.class, 0, new Item("nut", 1));
        assertThatThrownBy(() -> Holder.decode(codec, item))
                .isInstanceOfSatisfying(
                        UnusableEntryException.class,
                        refusal -> assertThat(refusal.nestedExceptions[0]).hasMessageContaining("does not declare"));
    }

    @Test
    void encodeFor_cyclicRecord_isRefused() {
        var children = new ArrayList<Tree>();
        children.add(new Tree(children));
        assertThatThrownBy(() -> codec.encodeFor(Order.class, 0, children))
                .isInstanceOf(UnstorableValue.class)
                .hasMessageContaining("not Serializable");
    }
}
