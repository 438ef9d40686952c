package org.example.stock.web;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** The JAX-RS application of the stock example. The server discovers its classes. */
@ApplicationPath("api")
public class StockApplication extends Application {}
