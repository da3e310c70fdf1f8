package org.gridspace.weaving;

import java.util.LinkedHashMap;
import java.util.Map;

/** The sources of ordinary multithreaded programs, each with its expected result. */
final class Programs {
    static final Map<String, Program> ALL = new LinkedHashMap<>();

    private Programs() {}

    record Program(String source, Object result) {}

    private static void add(String name, Object result, String source) {
        ALL.put(name, new Program(source, result));
    }

    static {
        add("counter", 40_000, """
                class Counter extends SharedObject {
                    private int n;
                    synchronized void up() { n++; }
                    synchronized int n() { return n; }
                }
                class Main {
                    static Object run() throws Exception {
                        var counter = new Counter();
                        Threads.run(4, i -> { for (int k = 0; k < 10_000; k++) counter.up(); });
                        return counter.n();
                    }
                }
                """);
        add("bounded buffer", 4L * 999 * 1000 / 2, """
                class Buffer<T> extends SharedObject {
                    private final Object[] items = new Object[3];
                    private int head, size;
                    synchronized void put(T item) throws InterruptedException {
                        while (size == items.length) wait();
                        items[(head + size++) % items.length] = item;
                        notifyAll();
                    }
                    @SuppressWarnings("unchecked")
                    synchronized T take() throws InterruptedException {
                        while (size == 0) this.wait(10_000);
                        T item = (T) items[head];
                        head = (head + 1) % items.length;
                        size--;
                        notifyAll();
                        return item;
                    }
                }
                class Sum extends SharedObject { long sum; }
                class Main {
                    static Object run() throws Exception {
                        var buffer = new Buffer<Integer>();
                        var sum = new Sum();
                        Threads.run(8, i -> {
                            try {
                                for (int k = 0; k < 1000; k++) {
                                    if (i < 4) buffer.put(k);
                                    else { int got = buffer.take(); synchronized (sum) { sum.sum += got; } }
                                }
                            } catch (InterruptedException e) { throw new IllegalStateException(e); }
                        });
                        return sum.sum;
                    }
                }
                """);
        add("dining philosophers", "500 500 500 500 500", """
                class Fork extends SharedObject { int meals; }
                class Main {
                    static Object run() throws Exception {
                        var forks = new Fork[5];
                        Arrays.setAll(forks, i -> new Fork());
                        Threads.run(5, i -> {
                            Fork first = forks[Math.min(i, (i + 1) % 5)], second = forks[Math.max(i, (i + 1) % 5)];
                            for (int k = 0; k < 250; k++) {
                                synchronized (first) { synchronized (second) { first.meals++; second.meals++; } }
                            }
                        });
                        var all = new StringJoiner(" ");
                        for (Fork fork : forks) synchronized (fork) { all.add("" + fork.meals); }
                        return all.toString();
                    }
                }
                """);
        add("exceptions in monitors", "inner outer finally 3 held=false,false", """
                class Cell extends SharedObject {
                    int n;
                    synchronized int fail(int by) { n += by; if (by > 0) throw new IllegalStateException("inner"); return n; }
                }
                class Main {
                    static Object run() throws Exception {
                        Cell a = new Cell(), b = new Cell();
                        String said = "";
                        try {
                            synchronized (a) {
                                synchronized (b) {
                                    try { a.fail(3); } catch (IllegalStateException e) { said += e.getMessage(); }
                                    if (!Thread.holdsLock(a) || !Thread.holdsLock(b)) return "not held";
                                    throw new IllegalArgumentException(" outer");
                                }
                            }
                        } catch (IllegalArgumentException e) { said += e.getMessage(); } finally { said += " finally "; }
                        Threads.run(1, i -> { synchronized (a) { synchronized (b) { b.n++; } } });
                        return said + a.fail(0) + " held=" + Thread.holdsLock(a) + "," + Thread.holdsLock(b);
                    }
                }
                """);
        add("all types", "true x 3 4 5 6000000002 1.5 4.0 [1, 9] abc 7 null", """
                class All extends SharedObject {
                    boolean z; char c = 'w'; byte b = 2; short s = 3; int i = 4; volatile long l = 3_000_000_001L; float f = 0.5f; double d = 2;
                    int[] a = {1, 2}; String t = "a"; Integer boxed = 6; Object none = this;
                }
                class Main {
                    static Object run() {
                        var all = new All();
                        all.z |= true; all.c++; all.b += 1; ++all.s; all.i = all.i++ + 1; all.l *= 2; all.f++; all.d *= 2; all.a[1] += 7; all.t += "bc"; all.boxed++;
                        all.none = null;
                        return all.z + " " + all.c + " " + all.b + " " + all.s + " " + all.i + " " + all.l + " " + all.f + " " + all.d + " "
                            + Arrays.toString(all.a) + " " + all.t + " " + all.boxed + " " + all.none;
                    }
                }
                """);
        add("subclasses", "5 hidden 7 derived base 12", """
                abstract class Base extends SharedObject {
                    protected int n = 1; String name = "base";
                    synchronized int add(int by) { return n += by; }
                    abstract int twice();
                }
                class Derived extends Base {
                    final String name; private long l = 7;
                    Derived(String name) { super(); this.name = name; n++; }
                    long l() { return l; }
                    @Override synchronized int add(int by) { return super.add(by + 1); }
                    @Override final synchronized int twice() { return add(n); }
                }
                class Main {
                    static Object run() {
                        var derived = new Derived("derived");
                        derived.n += 0;
                        int five = derived.add(2);
                        return five + " hidden " + sum(derived) + " " + derived.name + " " + ((Base) derived).name + " " + (derived.twice() + 1);
                    }
                    static long sum(Derived d) { return d.n + d.l() - 5; }
                }
                """);
        add("inner classes and lambdas", 2 + 40 + 500 + 6000, """
                class Outer extends SharedObject {
                    private int n = 1;
                    private final Supplier<Integer> later;
                    Outer(int by) { later = () -> n * by; n++; }
                    class Inner extends SharedObject { private int m = 40; int both() { synchronized (Outer.this) { return n + m; } } }
                    static class Nested { int n(Outer o) { return o.n += 500; } }
                    int later() { return later.get(); }
                }
                class Main {
                    static Object run() {
                        var outer = new Outer(1);
                        Outer.Inner inner = outer.new Inner();
                        inner.both();
                        new Outer.Nested().n(outer);
                        int local = 6000;
                        var anonymous = new SharedObject() { int k = local; int get() { synchronized (this) { return k; } } };
                        return outer.later() + anonymous.get() + inner.both() - outer.later();
                    }
                }
                """);
        add("switches and finally around monitors", "one two many one|0:1:2:0 f=4", """
                class Cell extends SharedObject { int n; int f; }
                class Main {
                    static String name(Cell cell, int which) {
                        for (;;) {
                            try {
                                synchronized (cell) {
                                    cell.n = which;
                                    switch (cell.n) {
                                        case 0: return "one";
                                        case 1: { long wide = cell.n; String s = wide == 1 ? "two" : "none"; if (s != null) return s; }
                                        default: break;
                                    }
                                }
                                return "many";
                            } finally { synchronized (cell) { cell.f++; } }
                        }
                    }
                    static Object run() {
                        var cell = new Cell(); var names = new StringJoiner(" "); var seen = new StringJoiner(":");
                        for (int i : new int[] {0, 1, 2, 0}) { names.add(name(cell, i)); synchronized (cell) {} seen.add("" + cell.n); }
                        return names + "|" + seen + " f=" + cell.f;
                    }
                }
                """);
        add("records, enums, generics and interfaces", "3 RED [a, b] 800", """
                enum Colour { RED, GREEN }
                record Pair<A extends SharedObject>(A first, Colour colour) { int n() { synchronized (first) { return first.hashCode() == first.hashCode() ? 3 : 0; } } }
                interface Counting {
                    int get(); void set(int n);
                    default void up() { synchronized (this) { set(get() + 1); this.notifyAll(); } }
                }
                class Holder<T extends Comparable<T>> extends SharedObject implements Counting {
                    Colour colour = Colour.RED; List<T> list = new ArrayList<>(); int n;
                    public int get() { return n; }
                    public void set(int n) { this.n = n; }
                    @SafeVarargs final synchronized <S extends T> List<T> all(S... more) { list.addAll(List.of(more)); Collections.sort(list); return list; }
                }
                class Guard { static <T> void with(T it, Consumer<? super T> what) { synchronized (it) { what.accept(it); } } }
                class Main {
                    static Object run() throws Exception {
                        var holder = new Holder<String>();
                        Threads.run(4, i -> { for (int k = 0; k < 100; k++) { holder.up(); Guard.with(holder, it -> it.n++); } });
                        var pair = new Pair<>(holder, holder.colour);
                        return pair.n() + " " + pair.colour() + " " + holder.all("b", "a") + " " + pair.first().n;
                    }
                }
                """);
    }
}
