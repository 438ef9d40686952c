package org.example.stock.web;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Lists nothing. */
@ApplicationPath("api")
public class StockApplication extends Application {}
