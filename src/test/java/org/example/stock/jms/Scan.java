package org.example.stock.jms;

import java.io.Serializable;
import java.time.LocalDateTime;

/**
 * The body of an object message: a parcel was scanned for the shelf of the same name.
 *
 * @param failures how many attempts to register the scan fail
 */
public record Scan(String parcel, LocalDateTime time, int failures) implements Serializable {}
