package org.justonce.it.archive.halfway;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.justonce.catalogue.Catalogue;
import org.justonce.catalogue.PutProduct;

/** Stores a product and then throws an Error, in each way of declaring a transaction. */
@Path("/v1/test/halfway/{declaration}")
@RequestScoped
public class HalfwayResource {

  @Stereotype
  @Transactional
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  public @interface Service {}

  @ApplicationScoped
  @Transactional
  public static class OnClass {
    public void run(Runnable work) {
      work.run();
    }
  }

  @ApplicationScoped
  @Service
  public static class OnStereotype {
    public void run(Runnable work) {
      work.run();
    }
  }

  @ApplicationScoped
  public static class OnMethod {
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    void run(Runnable work) {
      work.run();
    }

    @Transactional(dontRollbackOn = LinkageError.class)
    void runAndKeep(Runnable work) {
      work.run();
    }
  }

  @Inject private Catalogue catalogue;
  @Inject private OnClass onClass;
  @Inject private OnStereotype onStereotype;
  @Inject private OnMethod onMethod;

  /** The product's sku is the name of the declaration. */
  @GET
  public void storeAndThrow(@PathParam("declaration") String declaration) {
    Runnable work =
        () -> {
          catalogue.put(new PutProduct(declaration, "Half", "EUR", 100, null));
          throw new NoClassDefFoundError("org/example/Missing");
        };
    switch (declaration) {
      case "class" -> onClass.run(work);
      case "stereotype" -> onStereotype.run(work);
      case "method" -> onMethod.run(work);
      default -> onMethod.runAndKeep(work);
    }
  }
}
