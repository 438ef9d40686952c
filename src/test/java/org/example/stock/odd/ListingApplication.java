package org.example.stock.odd;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Set;
import org.example.stock.web.EffectResource;
import org.example.stock.web.FrontResource;
import org.example.stock.web.ItemResource;
import org.example.stock.web.MailResource;
import org.example.stock.web.Mappers;

/** An application that lists its own JAX-RS classes and none of the idempotency library's. */
@ApplicationPath("api")
public class ListingApplication extends Application {

  @Override
  public Set<Class<?>> getClasses() {
    return Set.of(
        MailResource.class,
        ItemResource.class,
        EffectResource.class,
        FrontResource.class,
        Mappers.SoldOut.class,
        Mappers.Complaint.class);
  }
}
