/**
 * How fast the API layer is: measurements side by side in one run, on server processes, against a
 * durable PostgreSQL. {@code *Speed} classes measure and run on demand only; the build runs their
 * short form, which looks at the answers and not at the clock.
 *
 * <p>{@link org.justonce.speed.SpeedSettings} lists the {@code -Dspeed} options and their defaults.
 * Ten million stored keys take 8 GB and 15 minutes. {@code DatabaseOnlySpeed} needs {@code
 * pgbench}, and {@code GatewaySpeed} needs {@code redis-server}. For {@code speed.before}, run
 * {@code ./mvnw package -Pserver -DskipTests} in a clone at the other commit. {@code BaselineSpeed}
 * measures that WAR too, but without the garbage collector and huge page options of {@code
 * jvm.options}.
 *
 * <p>The variants take turns, and each round starts with a different one. The output has requests
 * per second, p50 and p99 for each round, then the median and range of each ratio. Clients,
 * database and server share the machine, so trust ratios more than absolute figures. From six
 * rounds on, a ratio has a 95 % confidence interval, which holds for that run only. The median
 * decides whether a target is {@code met} or {@code missed}. If the output adds {@code perhaps by
 * chance}, the interval contains the target or is missing: run more rounds.
 *
 * <p>A missed target does not fail the build, because machines are noisy. A wrong response does, as
 * does a wrong count in the database, or a lost or duplicate event in {@code BacklogSpeed}.
 */
package org.justonce.speed;
