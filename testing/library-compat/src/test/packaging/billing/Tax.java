package billing;

/** A setting in an unrelated package, which tasks reach only through a method. */
public class Tax {
    private static int percent;

    public static void set(int value) {
        percent = value;
    }

    public static int add(int price) {
        return price + price * percent / 100;
    }
}
