package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@link LibraryApi} tells breaking changes from compatible ones. */
class LibraryApiTest {

  private static final String RELEASED =
      """
      package library;
      import java.io.IOException;
      import java.util.List;
      public class Shop {
        public static final int MOST = 3;
        public Shop() {}
        protected void close() throws IOException {}
        protected void open() {}
        public List<String> names() { return null; }
        public void sell(int pieces) {}
        public void stay() {}
        void inside() {}
        public enum Size { S, M }
        public record Line(String sku) {}
        public @interface Sold { String by() default ""; String at() default ""; }
        public interface Listener { void sold(); }
        public static class Closed extends RuntimeException {}
      }
      class Hidden {
        public void work() {}
      }
      """;

  private static final String LATER =
      """
      package library;
      import java.io.IOException;
      import java.util.List;
      public class Shop {
        public static final long MOST = 3;
        public Shop() {}
        public Shop(int size) {}
        protected void close() throws IOException, InterruptedException {}
        void open() {}
        public List<Integer> names() { return null; }
        public void sell(long pieces) {}
        @Deprecated public void stay() {}
        public enum Size { M, L }
        public record Line(String sku, int size) {}
        public @interface Sold { String by(); String at() default ""; String to() default ""; }
        public interface Listener { void sold(); void lost(); default void found() {} }
        public static class Closed extends Exception {}
      }
      """;

  @TempDir private Path folder;

  @Test
  void onlyBreakingChangesAreReported() throws IOException {
    assertThat(LibraryApi.breakingChanges(signatures(), jar("later", LATER)))
        .containsExactlyInAnyOrder(
            "library.Shop.MOST: field type changed",
            "library.Shop.close(): method now throws checked exception",
            "library.Shop.open(): method less accessible",
            "library.Shop.names(): method return type generics changed",
            "library.Shop.sell(int): method removed",
            "library.Shop$Size.S: field removed",
            "library.Shop$Line(java.lang.String): constructor removed",
            "library.Shop$Sold.by(): annotation element default removed",
            "library.Shop$Listener.lost(): method added to interface",
            "library.Shop$Closed: class now checked exception",
            "library.Shop$Closed: superclass removed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(int units, int price, int tax) { public Line(int units, int price) { this(units, price, 0); } }",
        "(int price, int units) {}"
      })
  void changedRecordComponentsAreDetectedEvenIfAllSignaturesRemain(String changed)
      throws IOException, ClassNotFoundException {
    String source =
        "package library; public class Shop { public record Line%s record Hidden(int x) {} }";
    File released = jar("released", source.formatted("(int units, int price) {}"));
    File later = jar("later", source.formatted(changed));
    String releasedRecord = "library.Shop$Line(int units, int price)";

    assertThat(LibraryApi.breakingChanges(released, later)).isEmpty();
    assertThat(RecordComponents.signaturesIn(released)).containsExactly(releasedRecord);
    assertThat(RecordComponents.signaturesIn(later)).hasSize(1).doesNotContain(releasedRecord);
  }

  private File signatures() throws IOException {
    Path signatures = folder.resolve("signatures.jar");
    LibraryApi.writeSignatures(jar("released", RELEASED), signatures);
    return signatures.toFile();
  }

  private File jar(String name, String source) throws IOException {
    Path classes = Files.createDirectory(folder.resolve(name));
    Path file = Files.writeString(classes.resolve("Shop.java"), source);
    Path jar = folder.resolve(name + ".jar");
    run("javac", "-proc:none", "-d", classes.toString(), file.toString());
    run("jar", "cf", jar.toString(), "-C", classes.toString(), "library");
    return jar.toFile();
  }

  private static void run(String tool, String... arguments) {
    int result = ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments);
    assertThat(result).as(tool).isZero();
  }
}
