package shop;

import org.justonce.idempotency.Idempotent;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Has the annotation on a controller of Spring MVC. Ends with status 0 if it has started. */
@SpringBootApplication
@RestController
public class Shop {

  @PostMapping("/orders")
  @Idempotent(keyRequired = true)
  public String order() {
    return "placed";
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Shop.class, arguments).close();
  }
}
