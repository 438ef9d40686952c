package org.justonce.platform;

import static net.bytebuddy.matcher.ElementMatchers.any;
import static net.bytebuddy.matcher.ElementMatchers.is;
import static net.bytebuddy.matcher.ElementMatchers.named;

import java.lang.reflect.Method;
import java.time.Instant;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.MemberSubstitution;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.implementation.MethodCall;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * A JUnit extension that runs tests on reloaded classes, which take the time and new ids from
 * {@link SeededEnvironment}. The application thus needs no test switch, and other tests keep the
 * real clock. The parameters of test methods must be JDK types.
 */
public final class SeededClassLoader extends ClassLoader implements InvocationInterceptor {

  public SeededClassLoader() {
    super(SeededClassLoader.class.getClassLoader());
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context)
      throws ReflectiveOperationException {
    invocation.skip();
    Class<?> reloadedClass = loadClass(call.getTargetClass().getName());
    Method test = call.getExecutable();
    ClassLoader previous = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(this);
    try {
      ReflectionSupport.invokeMethod(
          reloadedClass.getDeclaredMethod(test.getName(), test.getParameterTypes()),
          ReflectionSupport.newInstance(reloadedClass),
          call.getArguments().toArray());
    } finally {
      Thread.currentThread().setContextClassLoader(previous);
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    Class<?> original = getParent().loadClass(name);
    if (!name.startsWith("org.justonce.")) {
      return original;
    }
    try {
      byte[] code = bytecodeOf(original);
      return defineClass(name, code, 0, code.length, original.getProtectionDomain());
    } catch (NoSuchMethodException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private static byte[] bytecodeOf(Class<?> original) throws NoSuchMethodException {
    if (original == StoredInstant.class) {
      return new ByteBuddy()
          .redefine(original)
          .visit(
              MemberSubstitution.strict()
                  .method(is(Instant.class.getMethod("now")))
                  .replaceWith(SeededEnvironment.class.getDeclaredMethod("now"))
                  .on(any()))
          .make()
          .getBytes();
    }
    if (original == Identifiers.class) {
      return new ByteBuddy()
          .redefine(original)
          .method(named("next"))
          .intercept(MethodCall.invoke(SeededEnvironment.class.getDeclaredMethod("nextId")))
          .make()
          .getBytes();
    }
    return ClassFileLocator.ForClassLoader.read(original);
  }
}
