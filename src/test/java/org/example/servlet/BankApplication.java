package org.example.servlet;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** The JAX-RS application of the servlet example, a bank. The server discovers its classes. */
@ApplicationPath("api")
public class BankApplication extends Application {}
