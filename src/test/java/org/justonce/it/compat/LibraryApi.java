package org.justonce.it.compat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import japicmp.output.OutputFilter;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.CtMethod;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.AnnotationDefaultAttribute;
import javassist.bytecode.AnnotationsAttribute;
import javassist.bytecode.ClassFile;
import javassist.bytecode.ConstantAttribute;
import javassist.bytecode.ExceptionsAttribute;
import javassist.bytecode.FieldInfo;
import javassist.bytecode.InnerClassesAttribute;
import javassist.bytecode.MethodInfo;
import javassist.bytecode.SignatureAttribute;

/** Extracts and compares the public and protected API of library jars. */
final class LibraryApi {

  private static final LocalDateTime FIXED_ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

  private static final Set<String> SIGNATURE_ATTRIBUTES =
      Set.of(
          AnnotationDefaultAttribute.tag,
          AnnotationsAttribute.visibleTag,
          ConstantAttribute.tag,
          ExceptionsAttribute.tag,
          InnerClassesAttribute.tag,
          SignatureAttribute.tag);

  private LibraryApi() {}

  /**
   * Returns one description for each source or binary incompatibility of the later jar.
   *
   * @param released a released jar, or the output of {@link #writeSignatures} for it
   */
  static List<String> breakingChanges(File released, File laterJar) {
    Options options = Options.newDefault();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.setIgnoreMissingClasses(true);
    List<JApiClass> classes =
        new JarArchiveComparator(JarArchiveComparatorOptions.of(options))
            .compare(
                new JApiCmpArchive(released, "released"), new JApiCmpArchive(laterJar, "later"));
    new OutputFilter(options).filter(classes);
    return classes.stream().flatMap(LibraryApi::breakingChanges).distinct().toList();
  }

  private static Stream<String> breakingChanges(JApiClass type) {
    String name = type.getFullyQualifiedName();
    return Stream.of(
            breakingChanges(name, type),
            breakingChanges(name, type.getSuperclass()),
            type.getInterfaces().stream().flatMap(each -> breakingChanges(name, each)),
            type.getFields().stream()
                .flatMap(each -> breakingChanges(name + "." + each.getName(), each)),
            type.getConstructors().stream()
                .flatMap(each -> breakingChanges(name + parameters(each), each)),
            type.getMethods().stream()
                .flatMap(
                    each -> breakingChanges(name + "." + each.getName() + parameters(each), each)))
        .flatMap(changes -> changes);
  }

  private static Stream<String> breakingChanges(String name, JApiBehavior behavior) {
    return Stream.concat(
        breakingChanges(name, (JApiCompatibility) behavior),
        behavior.getParameters().stream().flatMap(parameter -> breakingChanges(name, parameter)));
  }

  /** An annotation may gain an element that has a default. */
  private static Stream<String> breakingChanges(String name, JApiMethod method) {
    if (method.getOldMethod().isEmpty() && hasDefault(method.getNewMethod())) {
      return Stream.empty();
    }
    return Stream.concat(
        breakingChanges(name, (JApiBehavior) method),
        breakingChanges(name, method.getReturnType()));
  }

  private static boolean hasDefault(Optional<CtMethod> method) {
    return method
        .map(CtMethod::getMethodInfo)
        .map(info -> info.getAttribute(AnnotationDefaultAttribute.tag))
        .isPresent();
  }

  private static String parameters(JApiBehavior behavior) {
    return behavior.getParameters().stream()
        .map(JApiParameter::getType)
        .collect(Collectors.joining(", ", "(", ")"));
  }

  /** Describes each change in the form {@code library.Shop.sell(int): method removed}. */
  private static Stream<String> breakingChanges(String name, JApiCompatibility element) {
    return element.getCompatibilityChanges().stream()
        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        .map(change -> change.getType().name().toLowerCase(Locale.ROOT).replace('_', ' '))
        .map(change -> name + ": " + change);
  }

  /** Copies the public and protected members of a jar's classes, without method bodies. */
  static void writeSignatures(File library, Path target) throws IOException {
    try (JarFile jar = new JarFile(library);
        JarOutputStream signatures = new JarOutputStream(Files.newOutputStream(target))) {
      for (String name : classes(jar)) {
        JarEntry entry = new JarEntry(name);
        entry.setTimeLocal(FIXED_ENTRY_TIME);
        signatures.putNextEntry(entry);
        signatureOf(read(jar, name)).write(new DataOutputStream(signatures));
      }
    }
  }

  static ClassFile read(JarFile jar, String entry) throws IOException {
    try (DataInputStream code =
        new DataInputStream(new BufferedInputStream(jar.getInputStream(jar.getEntry(entry))))) {
      return new ClassFile(code);
    }
  }

  static Set<String> classes(JarFile jar) {
    return jar.stream()
        .map(JarEntry::getName)
        .filter(name -> name.endsWith(".class"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static ClassFile signatureOf(ClassFile type) {
    type.getMethods().removeIf(method -> isNotApi(method.getAccessFlags()));
    type.getFields().removeIf(field -> isNotApi(field.getAccessFlags()));
    Stream.of(
            Stream.of(type.getAttributes()),
            type.getMethods().stream().map(MethodInfo::getAttributes),
            type.getFields().stream().map(FieldInfo::getAttributes))
        .flatMap(attributes -> attributes)
        .forEach(
            attributes ->
                attributes.removeIf(each -> !SIGNATURE_ATTRIBUTES.contains(each.getName())));
    type.compact();
    return type;
  }

  private static boolean isNotApi(int access) {
    return AccessFlag.isPrivate(access) || AccessFlag.isPackage(access);
  }
}
