package org.example.news;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** The JAX-RS application of the news example. */
@ApplicationPath("api")
public class NewsApplication extends Application {}
