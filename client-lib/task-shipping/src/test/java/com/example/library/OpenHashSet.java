package com.example.library;

import java.io.Externalizable;
import java.io.IOException;
import java.io.ObjectInput;
import java.io.ObjectOutput;
import java.util.Arrays;

/** A small hash table that marks its free places with a constant, and inserts its keys again when it is read. */
public final class OpenHashSet implements Externalizable {
    private static final long serialVersionUID = 1L;

    private static final Object FREE = new Object();

    private final Object[] places = new Object[64];

    public OpenHashSet() {
        Arrays.fill(places, FREE);
    }

    private int place(Object key) {
        int place = Math.floorMod(key.hashCode(), places.length);
        while (places[place] != FREE && !places[place].equals(key)) {
            place = (place + 1) % places.length;
        }
        return place;
    }

    public OpenHashSet with(Object key) {
        places[place(key)] = key;
        return this;
    }

    public boolean contains(Object key) {
        return places[place(key)] != FREE;
    }

    @Override
    public void writeExternal(ObjectOutput out) throws IOException {
        out.writeObject(Arrays.stream(places).filter(key -> key != FREE).toArray());
    }

    @Override
    public void readExternal(ObjectInput in) throws IOException, ClassNotFoundException {
        for (Object key : (Object[]) in.readObject()) {
            with(key);
        }
    }
}
