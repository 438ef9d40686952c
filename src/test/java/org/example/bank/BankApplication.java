package org.example.bank;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** The JAX-RS application of the bank example. The server discovers its classes. */
@ApplicationPath("api")
public class BankApplication extends Application {}
