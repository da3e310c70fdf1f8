package shop.config;

/** A setting in a subpackage of the program. */
public class Settings {
    public static int factor = 1;
}
