package com.example.library;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;

/** An object whose {@code readObject} method restores transient fields. */
public final class Model implements Serializable {
    private static final long serialVersionUID = 1L;

    public final List<Shape> shapes = new ArrayList<>();
    public final double[] weights;
    public transient double sum;
    public transient boolean hasRunHook;
    public transient DoubleUnaryOperator scale;
    public transient Object attachment;

    public Model(double... weights) {
        this.weights = weights;
        restore();
    }

    private void restore() {
        double total = Arrays.stream(weights).sum();
        sum = total;
        scale = value -> value / total;
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        hasRunHook = true;
        restore();
    }
}
