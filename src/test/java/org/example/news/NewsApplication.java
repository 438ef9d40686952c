package org.example.news;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Serves below {@code api}. */
@ApplicationPath("api")
public class NewsApplication extends Application {}
