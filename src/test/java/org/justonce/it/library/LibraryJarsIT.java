package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.BuildOutput;

/** Tests the jars and poms of the libraries "layers" (idempotency and messaging) and "client". */
@Tag("landing")
class LibraryJarsIT {

  private static List<String> entries(Path archive) throws IOException {
    try (ZipFile zip = new ZipFile(archive.toFile())) {
      return zip.stream().filter(entry -> !entry.isDirectory()).map(ZipEntry::getName).toList();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"justonce-layers", "justonce-client"})
  void aLibraryIsSelfContained(String artifact) throws IOException {
    assertThat(LibraryPom.of(artifact).text())
        .contains("<artifactId>" + artifact + "</artifactId>")
        .doesNotContain("${", "<parent>");
    JavaClasses classes;
    try (JarFile jar = new JarFile(BuildOutput.libraryFile(artifact + ".jar").toFile())) {
      classes = new ClassFileImporter().importJar(jar);
    }
    assertThat(
            classes.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                .map(JavaClass::getFullName)
                .filter(name -> name.startsWith("org.justonce."))
                .distinct())
        .isNotEmpty()
        .allMatch(classes::contain);
  }

  @Test
  void theLayersHaveThreeDependenciesAndTheClientHasOne() {
    LibraryPom layers = LibraryPom.of("justonce-layers");
    assertThat(layers.dependencies())
        .extracting(File::getName)
        .extracting(name -> name.substring(0, name.lastIndexOf('-')))
        .containsExactly("caffeine", "java-uuid-generator", "microprofile-metrics-api");
    assertThat(layers.text().lines().filter(line -> line.contains("<artifactId>*<"))).hasSize(3);
    assertThat(LibraryPom.of("justonce-client").dependencies())
        .singleElement()
        .matches(jar -> jar.getName().startsWith("jackson-core-"));
  }

  @Test
  void theClientJarContainsOnlyTheClientPackage() throws IOException {
    assertThat(entries(BuildOutput.libraryFile("justonce-client.jar")))
        .filteredOn(name -> !name.startsWith("org/justonce/client/"))
        .containsExactlyInAnyOrder("META-INF/MANIFEST.MF", "META-INF/LICENSE");
  }

  @Test
  void theLayersJarHasEveryFileOfTheSdkJarExceptThrowableMapper() throws IOException {
    List<String> layers = entries(BuildOutput.libraryFile("justonce-layers.jar"));
    assertThat(entries(BuildOutput.sdkJar()))
        .filteredOn(name -> !layers.contains(name) && !name.startsWith("META-INF/maven/"))
        .containsExactly("org/justonce/platform/ThrowableMapper.class");
  }

  @Test
  void theWarContainsNoLibraryOnlyFiles() throws IOException {
    assertThat(entries(BuildOutput.productWar()))
        .contains("WEB-INF/classes/org/justonce/platform/ThrowableMapper.class")
        .noneMatch(name -> name.matches(".*/(justonce/client|justonce/library|sql/library)/.*"));
  }
}
