package org.example.notes;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** The root of the resources. */
@ApplicationPath("api")
public class NotesApplication extends Application {}
