package org.example.bank;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Lists nothing. */
@ApplicationPath("api")
public class BankApplication extends Application {}
