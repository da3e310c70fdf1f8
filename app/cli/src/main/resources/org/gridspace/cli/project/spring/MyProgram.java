package myprogram;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class MyProgram {
    public static void main(String[] args) {
        SpringApplication.run(MyProgram.class, args);
    }
}
