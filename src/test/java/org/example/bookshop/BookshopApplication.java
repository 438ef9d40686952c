package org.example.bookshop;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Serves the REST resources. */
@ApplicationPath("api")
public class BookshopApplication extends Application {}
