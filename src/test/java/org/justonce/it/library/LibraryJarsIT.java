package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import jakarta.persistence.PersistenceContext;
import jakarta.ws.rs.ext.ExceptionMapper;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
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
import org.justonce.library.ProblemMapper;
import org.justonce.node.Version;

/** Tests the jars and poms of the libraries "layers" (idempotency and messaging) and "client". */
@Tag("landing")
class LibraryJarsIT {

  private static List<String> entries(Path archive) throws IOException {
    try (ZipFile zip = new ZipFile(archive.toFile())) {
      return zip.stream().filter(entry -> !entry.isDirectory()).map(ZipEntry::getName).toList();
    }
  }

  private static JavaClasses classesOf(String artifact) throws IOException {
    try (JarFile jar = new JarFile(BuildOutput.libraryFile(artifact + ".jar").toFile())) {
      return new ClassFileImporter().importJar(jar);
    }
  }

  private static List<String> typesUsedBy(JavaClasses classes) {
    return classes.stream()
        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
        .map(dependency -> dependency.getTargetClass().getBaseComponentType().getFullName())
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"justonce-layers", "justonce-client"})
  void aLibraryIsSelfContained(String artifact) throws IOException {
    assertThat(LibraryPom.of(artifact).text())
        .contains("<artifactId>" + artifact + "</artifactId>")
        .doesNotContain("${", "<parent>");
    JavaClasses classes = classesOf(artifact);
    assertThat(typesUsedBy(classes))
        .filteredOn(name -> name.startsWith("org.justonce."))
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

  /** A mapper of all exceptions would respond for a host's unprotected operations too. */
  @Test
  void theLayersMapOnlyTheirOwnException() throws IOException {
    assertThat(classesOf("justonce-layers"))
        .filteredOn(type -> type.isAssignableTo(ExceptionMapper.class))
        .singleElement()
        .matches(type -> type.isEquivalentTo(ProblemMapper.class));
  }

  @Test
  void theLayersNeedOnlyStandardsAndTheirDependencies() throws IOException {
    assertThat(typesUsedBy(classesOf("justonce-layers")))
        .filteredOn(name -> name.contains("."))
        .isNotEmpty()
        .allMatch(
            name ->
                name.matches(
                    "(java|javax\\.(naming|sql)|jakarta|org\\.(justonce|eclipse\\.microprofile)|com\\.(github\\.benmanes\\.caffeine|fasterxml\\.uuid))\\..*"));
  }

  /** An application has units of its own names. */
  @Test
  void noClassOfTheLayersNamesAPersistenceUnit() throws IOException {
    assertThat(
            classesOf("justonce-layers").stream()
                .flatMap(type -> type.getFields().stream())
                .flatMap(field -> field.tryGetAnnotationOfType(PersistenceContext.class).stream()))
        .isNotEmpty()
        .allSatisfy(
            context -> {
              assertThat(context.unitName()).isEmpty();
              assertThat(context.name()).isEqualTo("justonce/EntityManager");
            });
  }

  @Test
  void theWarRunsOnThePublishedJar() throws IOException {
    try (FileSystem war = FileSystems.newFileSystem(BuildOutput.productWar())) {
      assertThat(war.getPath("WEB-INF/lib/justonce-layers-" + Version.NUMBER + ".jar"))
          .hasSameBinaryContentAs(BuildOutput.libraryFile("justonce-layers.jar"));
    }
    assertThat(entries(BuildOutput.productWar()))
        .doesNotContainAnyElementsOf(
            entries(BuildOutput.libraryFile("justonce-layers.jar")).stream()
                .filter(name -> name.endsWith(".class"))
                .map("WEB-INF/classes/"::concat)
                .toList())
        .noneMatch(name -> name.matches(".*/justonce-(?!layers|settings)\\w+-[^/]*jar"));
  }
}
