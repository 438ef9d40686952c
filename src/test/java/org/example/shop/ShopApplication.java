package org.example.shop;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** The shop's REST application. */
@ApplicationPath("/")
public class ShopApplication extends Application {}
