package org.example.notes;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** The JAX-RS application of the notes example. */
@ApplicationPath("api")
public class NotesApplication extends Application {}
