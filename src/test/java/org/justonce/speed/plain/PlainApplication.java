package org.justonce.speed.plain;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** The JAX-RS application of the benchmark baseline, at the same path as Justonce's API. */
@ApplicationPath("/api")
public class PlainApplication extends Application {}
