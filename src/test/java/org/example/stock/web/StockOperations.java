package org.example.stock.web;

import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.Path;
import org.justonce.operations.JustonceOperations;

/** The operators' resource, for the caller whose name is that of the role. */
@Path("ops")
@RolesAllowed("operator")
public class StockOperations extends JustonceOperations {}
